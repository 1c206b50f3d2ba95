package dev.keelson.orchestrator.operations.backup.file;

import java.time.Instant;

/**
 * What a backup says about itself without its secret.
 *
 * @param cluster the UID of the namespace kube-system, which a restore keeps; else {@code storeClusterId}
 * @param storeClusterId etcd's cluster id, in hexadecimal
 * @param time as in RFC 3339
 * @param version of the program that wrote it
 * @param server the name of the member whose state it has
 * @param reason such as "scheduled" or "manual"
 * @param tokenId of the server token that encrypts it; empty if a passphrase does
 */
public record Manifest(String cluster, String storeClusterId, String time, long revision, String version,
    String server, String reason, String tokenId) {
  public Manifest {
    var _ = Instant.parse(time);
  }

  public Instant taken() {
    return Instant.parse(time);
  }

  public boolean needsPassphrase() {
    return tokenId.isEmpty();
  }

  /** Names the secret that opens the backup. */
  public String protection() {
    return needsPassphrase() ? "a passphrase" : "the server token that begins with \"" + tokenId + ".\"";
  }
}

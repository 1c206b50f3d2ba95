package dev.keelson.orchestrator.operations.backup.file;

import dev.keelson.orchestrator.volume.data.Copy;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;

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
 * @param volumesSince in seconds since 1970; later snapshots of volumes count as this backup's. 0 if it has taken none
 */
public record Manifest(String cluster, String storeClusterId, String time, long revision, String version,
    String server, String reason, String tokenId, long volumesSince) {
  /** The reason of a backup that lacks a chosen volume. */
  public static final String INCOMPLETE = "incomplete";
  /** The reason of a backup that is saved while volumes take long. It lasts until the next backup. */
  public static final String INTERIM = "interim";

  public Manifest {
    var _ = Instant.parse(time);
  }

  public Instant taken() {
    return Instant.parse(time);
  }

  /** Whether some chosen volumes may have only an earlier snapshot, or none. */
  public boolean lacksVolumes() {
    return reason.equals(INCOMPLETE) || reason.equals(INTERIM);
  }

  /** Whether some server has saved the copy while this backup was being taken. */
  public boolean covers(Copy copy) {
    var saved = Instant.parse(copy.time());
    return volumesSince > 0 && saved.getEpochSecond() > volumesSince && !saved.isAfter(taken());
  }

  /**
   * The copies that stand for this backup: the newest, and each owner's that it covers. Its own is among them, and is
   * the only one that retention keeps for it.
   */
  public List<Copy> choices(List<Copy> newestFirst) {
    var owners = new HashSet<String>();
    return Stream.concat(newestFirst.stream().limit(1), newestFirst.stream().filter(this::covers))
        .filter(copy -> owners.add(copy.server())).toList();
  }

  public boolean needsPassphrase() {
    return tokenId.isEmpty();
  }

  /** Names the secret that opens the backup. */
  public String protection() {
    return needsPassphrase() ? "a passphrase" : "the server token that begins with \"" + tokenId + ".\"";
  }
}

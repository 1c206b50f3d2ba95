package dev.keelson.orchestrator.pki;

import dev.keelson.base.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * SHA-256 fingerprints of the public keys that all servers of a cluster must share.
 *
 * @param authorities the cluster's CA and those of {@code --client-ca-file}
 * @param tokenKeys the keys that verify service account tokens
 * @param peerAuthorities the CA for members of the store; empty if the operator has configured peer TLS
 */
public record KeyFingerprints(List<String> authorities, List<String> tokenKeys, List<String> peerAuthorities) {
  public KeyFingerprints {
    authorities = List.copyOf(authorities);
    tokenKeys = List.copyOf(tokenKeys);
    peerAuthorities = List.copyOf(peerAuthorities);
  }

  /** Reads the keys that a server would use, and creates nothing: missing keys have no fingerprint. */
  public static KeyFingerprints read(Path directory, KeyFlags flags) throws IOException {
    var authorities = new ArrayList<>(existing(directory.resolve("ca.crt")));
    flags.clientCaFile().ifPresent(authorities::add);
    var tokenKeys = flags.tokenKeyFiles().isEmpty()
        ? ownTokenKeys(directory) : flags.tokenKeyFiles();
    return new KeyFingerprints(
        ofFiles(authorities), ofFiles(tokenKeys), ofFiles(existing(directory.resolve("etcd/ca.crt"))));
  }

  public static List<String> of(List<X509Certificate> certificates) {
    return certificates.stream().map(certificate -> fingerprint(certificate.getPublicKey())).toList();
  }

  public KeyFingerprints withoutPeers() {
    return new KeyFingerprints(authorities, tokenKeys, List.of());
  }

  /**
   * Names the first kind of key of which this server has none in common with the cluster. One key in common is enough,
   * because a server has the old and the new key while they are rotated.
   */
  public Optional<String> mismatch(KeyFingerprints cluster) {
    if (isForeign(authorities, cluster.authorities)) {
      return Optional.of("certificate authority");
    }
    if (isForeign(tokenKeys, cluster.tokenKeys)) {
      return Optional.of("service account key");
    }
    return isForeign(peerAuthorities, cluster.peerAuthorities)
        ? Optional.of("certificate authority for peers") : Optional.empty();
  }

  private static boolean isForeign(List<String> own, List<String> cluster) {
    return !cluster.isEmpty() && Collections.disjoint(own, cluster);
  }

  /** A server without {@code sa.key} generates a new pair, whatever {@code sa.pub} holds. */
  private static List<Path> ownTokenKeys(Path directory) {
    var key = directory.resolve("sa.key");
    return Files.notExists(key) ? List.of() : existing(key, directory.resolve("sa.pub"));
  }

  private static List<Path> existing(Path... files) {
    return Stream.of(files).filter(file -> !Files.notExists(file)).toList();
  }

  private static List<String> ofFiles(List<Path> files) throws IOException {
    var keys = new ArrayList<PublicKey>();
    for (var file : files) {
      keys.addAll(file.toString().endsWith(".crt")
          ? Certificates.read(file).stream().map(X509Certificate::getPublicKey).toList() : Keys.readPublic(file));
    }
    return keys.stream().map(KeyFingerprints::fingerprint).distinct().sorted().toList();
  }

  static String fingerprint(PublicKey key) {
    return Sha256.hex(key.getEncoded());
  }
}

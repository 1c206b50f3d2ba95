package dev.keelson.orchestrator.pki;

import java.io.IOException;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Replaces the CAs of the cluster, of the store's peers and of the front proxy. {@code NAME.crt} lists the signing CA
 * first, and then the other trusted one. The old CA certifies the new one ({@code NAME-cross.crt}), so that clients and
 * servers that know only the old one accept what the new one signs.
 */
public record CaRotation(Issuer issuer, InstantSource clock) implements KeyRotation {
  /** A client that has missed more rotations than this no longer accepts the servers. */
  private static final int CROSS_CERTIFICATES_MAX = 3;

  @Override
  public Stage stage(Map<String, String> files) throws IOException {
    return isTrusted(files, "ca", "-next") ? Stage.TRUSTING
        : isTrusted(files, "ca", "-previous") ? Stage.SIGNING : Stage.NONE;
  }

  private static boolean isTrusted(Map<String, String> files, String name, String suffix) throws IOException {
    return certificates(files, name + suffix).stream().anyMatch(certificates(files, name)::contains);
  }

  @Override
  public Map<String, String> trust(Map<String, String> files) throws IOException {
    var changes = new HashMap<String, String>();
    for (var name : casWithFile(files, ".key")) {
      var current = identity(files, name);
      var certificate = current.certificate();
      if (!Certificates.isSignedBy(certificate, certificate) || certificate.getBasicConstraints() < 1) {
        throw new IOException(name + ".crt is a CA that may not certify another one, or that another CA has issued:"
            + " replace it on each server yourself");
      }
      var next = issuer.createCa(PkiDirectory.authorityName(name) + "@" + clock.instant().getEpochSecond(),
          PkiLimits.AUTHORITY_LIFETIME);
      // Writes the unchanged key too, because servers may have had different front proxy CAs until now.
      changes.put(name + ".key", files.getOrDefault(name + ".key", ""));
      changes.put(name + ".crt", pem(current.chain().stream(), next.certificate()));
      put(changes, name + "-next", Keys.pem(next.key()), Certificates.pem(next.chain()));
      put(changes, name + "-previous", "", "");
    }
    return changes;
  }

  @Override
  public Map<String, String> sign(Map<String, String> files) throws IOException {
    var changes = new HashMap<String, String>();
    for (var name : casWithFile(files, "-next.key")) {
      var old = identity(files, name);
      var next = identity(files, name + "-next").certificate();
      var cross = Stream.concat(Stream.of(issuer.crossSign(old, next)),
          Identity.crossCertificates(old.certificate(), certificates(files, name + "-cross")).stream());
      changes.put(name + "-cross.crt", Certificates.pem(cross
          .takeWhile(each -> Certificates.expiresAfter(each, clock.instant())).limit(CROSS_CERTIFICATES_MAX).toList()));
      put(changes, name, files.getOrDefault(name + "-next.key", ""),
          Certificates.pem(Stream.concat(Stream.of(next), old.chain().stream()).distinct().toList()));
      put(changes, name + "-previous", files.getOrDefault(name + ".key", ""), pem(Stream.empty(), old.certificate()));
      put(changes, name + "-next", "", "");
    }
    return changes;
  }

  /** Keeps the cross certificates: they give the old key no power, and running pods know only the old CA. */
  @Override
  public Map<String, String> retire(Map<String, String> files) throws IOException {
    var changes = new HashMap<String, String>();
    for (var name : casWithFile(files, "-previous.crt")) {
      var old = certificates(files, name + "-previous");
      changes.put(name + ".crt",
          Certificates.pem(certificates(files, name).stream().filter(each -> !old.contains(each)).toList()));
      put(changes, name + "-previous", "", "");
    }
    return changes;
  }

  private static List<String> casWithFile(Map<String, String> files, String suffix) {
    return SharedKeyFiles.AUTHORITIES.stream()
        .filter(name -> files.containsKey(name + ".crt") && files.containsKey(name + suffix)).toList();
  }

  private static Identity identity(Map<String, String> files, String name) throws IOException {
    var chain = certificates(files, name);
    var key = Keys.parsePrivate(files.getOrDefault(name + ".key", ""), name + ".key");
    if (chain.isEmpty() || !Keys.isPair(key, chain.getFirst().getPublicKey())) {
      throw new IOException(name + ".key is not the key of " + name + ".crt: copy both from another server");
    }
    return new Identity(key, chain);
  }

  private static List<X509Certificate> certificates(Map<String, String> files, String name) throws IOException {
    return Certificates.parse(files.getOrDefault(name + ".crt", ""), name + ".crt");
  }

  private static String pem(Stream<X509Certificate> first, X509Certificate last) {
    return Certificates.pem(Stream.concat(first, Stream.of(last)).toList());
  }

  private static void put(Map<String, String> changes, String name, String key, String certificates) {
    changes.put(name + ".key", key);
    changes.put(name + ".crt", certificates);
  }
}

package dev.keelson.orchestrator.pki;

import java.io.IOException;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Stream;

/**
 * A private key with its certificate.
 *
 * @param chain the certificate chain, leaf first
 */
public record Identity(PrivateKey key, List<X509Certificate> chain) {
  public Identity {
    chain = List.copyOf(chain);
  }

  /** Reads two PEM files; an error names the file and the problem. */
  public static Identity read(Path certificateFile, Path keyFile) throws IOException {
    var identity = new Identity(Keys.readPrivate(keyFile), Certificates.read(certificateFile));
    if (!Keys.isPair(identity.key, identity.certificate().getPublicKey())) {
      throw new IOException("tls: private key does not match public key: " + keyFile + ", " + certificateFile);
    }
    return identity;
  }

  public X509Certificate certificate() {
    return chain.getFirst();
  }

  /** Returns the candidates if the first is for this CA's key, otherwise none. */
  static List<X509Certificate> crossCertificates(X509Certificate authority, List<X509Certificate> candidates) {
    return !candidates.isEmpty() && candidates.getFirst().getPublicKey().equals(authority.getPublicKey())
        ? candidates : List.of();
  }

  /** Returns a certificate that this CA has signed, followed by this CA's cross certificates. */
  public List<X509Certificate> chainOf(X509Certificate signed) {
    return Stream.concat(Stream.of(signed), crossCertificates(certificate(), chain.subList(1, chain.size())).stream())
        .toList();
  }
}

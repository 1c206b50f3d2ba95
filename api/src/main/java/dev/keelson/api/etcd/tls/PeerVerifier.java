package dev.keelson.api.etcd.tls;

import dev.keelson.api.etcd.config.TlsSettings;
import dev.keelson.serving.http.tls.TlsFailure;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Optional;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/** Verifies the certificate of a client or another member: its CA, revocation and names. */
final class PeerVerifier extends X509ExtendedTrustManager {
  /** etcd's message for a name that is not allowed. */
  private static final String WRONG_NAME = "client certificate authentication failed";

  private final X509ExtendedTrustManager caVerifier;
  private final Optional<X509CRL> revoked;
  private final TlsSettings.Clients rules;

  PeerVerifier(X509ExtendedTrustManager caVerifier, Optional<X509CRL> revoked, TlsSettings.Clients rules) {
    this.caVerifier = caVerifier;
    this.revoked = revoked;
    this.rules = rules;
  }

  private void verify(X509Certificate[] chain) throws CertificateException {
    if (revoked.isPresent() && Arrays.stream(chain).anyMatch(revoked.get()::isRevoked)) {
      throw new CertificateException("transport: certificate serial %x revoked".formatted(chain[0].getSerialNumber()));
    }
    if (!rules.commonNames().isEmpty() && !rules.commonNames().contains(commonName(chain[0]))) {
      throw new CertificateException(WRONG_NAME);
    }
    if (!rules.hostNames().isEmpty()
        && rules.hostNames().stream().noneMatch(host -> TlsFailure.matchesHost(chain[0], host))) {
      throw new CertificateException(WRONG_NAME);
    }
  }

  /** Returns the common name, or an empty string. */
  static String commonName(X509Certificate certificate) throws CertificateException {
    try {
      return new LdapName(certificate.getSubjectX500Principal().getName()).getRdns().stream()
          .filter(part -> part.getType().equalsIgnoreCase("CN"))
          .map(part -> part.getValue().toString())
          .findFirst().orElse("");
    } catch (InvalidNameException malformed) {
      throw new CertificateException("the certificate's subject is malformed", malformed);
    }
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return caVerifier.getAcceptedIssuers();
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    caVerifier.checkClientTrusted(chain, type);
    verify(chain);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
    caVerifier.checkClientTrusted(chain, type, socket);
    verify(chain);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
    try {
      caVerifier.checkClientTrusted(chain, type, engine);
    } catch (CertificateException untrusted) {
      var refused = new RefusedCertificate(TlsFailure.ofCertificate(untrusted, chain[0], ""), chain[0], engine);
      refused.initCause(untrusted.getCause()); // it selects the alert that the client gets
      throw refused;
    }
    try {
      verify(chain);
    } catch (CertificateException notAllowed) {
      throw new RefusedCertificate(String.valueOf(notAllowed.getMessage()), chain[0], engine);
    }
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    caVerifier.checkServerTrusted(chain, type);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
    caVerifier.checkServerTrusted(chain, type, socket);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
    caVerifier.checkServerTrusted(chain, type, engine);
  }
}

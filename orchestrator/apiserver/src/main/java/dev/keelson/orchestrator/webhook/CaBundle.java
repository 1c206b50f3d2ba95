package dev.keelson.orchestrator.webhook;

import dev.keelson.serving.http.tls.KnownAuthorities;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Base64;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/** Parses the {@code caBundle} of a configuration: PEM certificates in base64. */
final class CaBundle {
  private CaBundle() {}

  static SSLContext sslContext(String bundle) throws GeneralSecurityException, IOException {
    var authorities = CertificateFactory.getInstance("X.509")
        .generateCertificates(new ByteArrayInputStream(Base64.getDecoder().decode(bundle))).stream()
        .map(X509Certificate.class::cast).toList();
    var context = SSLContext.getInstance("TLS");
    context.init(null, new TrustManager[] {KnownAuthorities.of(authorities)}, null);
    return context;
  }
}

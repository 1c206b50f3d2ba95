package dev.keelson.api.etcd.tls;

import dev.keelson.serving.http.tls.TlsFailure;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLEngine;

/** A refused client certificate, with details for the log that are gone from the session once the handshake fails. */
final class RefusedCertificate extends CertificateException {
  final String serverName;
  final transient List<String> ipAddresses;
  final transient List<String> dnsNames;

  RefusedCertificate(String reason, X509Certificate certificate, SSLEngine engine) {
    super(reason);
    this.serverName = engine.getHandshakeSession() instanceof ExtendedSSLSession session
        && session.getRequestedServerNames().stream().findFirst().orElse(null) instanceof SNIHostName name
        ? name.getAsciiName() : "";
    this.ipAddresses = TlsFailure.ipAddresses(certificate);
    this.dnsNames = TlsFailure.dnsNames(certificate);
  }
}

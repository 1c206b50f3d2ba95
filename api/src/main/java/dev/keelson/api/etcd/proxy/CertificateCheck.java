package dev.keelson.api.etcd.proxy;

import dev.keelson.api.etcd.tls.PemFiles;
import dev.keelson.base.GoDialer;
import dev.keelson.discovery.Discovery.Place;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Filters out forged SRV records: a real member has a certificate for the discovery domain.
 *
 * @param authorities the CA file; empty for Java's default CAs
 */
record CertificateCheck(String domain, String authorities) {
  private static final Logger LOG = LoggerFactory.getLogger(CertificateCheck.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** Connects to each endpoint and drops those without such a certificate. */
  List<Place> filterVerified(List<Place> endpoints) throws IOException {
    try {
      var context = SSLContext.getInstance("TLS");
      context.init(null, new TrustManager[] {PemFiles.trusting(authorities)}, null);
      return endpoints.stream().filter(endpoint -> passes(endpoint, context)).toList();
    } catch (GeneralSecurityException unusable) {
      throw new IOException(authorities + ": " + unusable.getMessage(), unusable);
    }
  }

  private boolean passes(Place endpoint, SSLContext context) {
    if (!endpoint.scheme().equals("https")) {
      LOG.warn("ignoring discovered endpoint {}: it does not use TLS", endpoint.url());
      return false;
    }
    try (var plain = GoDialer.connect(endpoint.host(), endpoint.port(), TIMEOUT)) {
      plain.setSoTimeout((int) TIMEOUT.toMillis());
      try (var socket = (SSLSocket) context.getSocketFactory().createSocket(plain, domain, endpoint.port(), true)) {
        var parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        return true;
      }
    } catch (IOException refused) {
      LOG.warn("ignoring discovered endpoint {}: {}", endpoint.url(), refused.getMessage());
      return false;
    }
  }
}

package dev.keelson.orchestrator.relay;

import dev.keelson.base.GoDialer;
import dev.keelson.orchestrator.pki.Certificates;
import dev.keelson.orchestrator.pki.Identity;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.serving.http.client.DialException;
import dev.keelson.serving.http.client.Sockets;
import dev.keelson.serving.http.tls.KeyStores;
import dev.keelson.serving.http.tls.KnownAuthorities;
import dev.keelson.serving.http.tls.TrustAllCertificates;
import java.io.IOException;
import java.net.InetAddress;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/**
 * Connects to an aggregated server. It presents the client certificate of the front proxy, and verifies that the
 * server's certificate is valid for its service's name.
 */
public final class ServerDialer implements Connector {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

  private final AddressPolicy addressPolicy;
  private final SSLContext tls;
  private final Optional<String> name;

  /**
   * @param own the client certificate
   * @param authorities the CA bundle in PEM; empty for the system's CAs
   * @param name the name that the server's certificate must contain; empty to accept any certificate
   */
  public ServerDialer(AddressPolicy addressPolicy, Identity own, String authorities, Optional<String> name)
      throws IOException, GeneralSecurityException {
    this.addressPolicy = addressPolicy;
    this.name = name;
    this.tls = SSLContext.getInstance("TLS");
    tls.init(KeyStores.presenting(own.key(), own.chain()),
        name.isPresent() ? trust(authorities) : new TrustManager[] {new TrustAllCertificates()}, null);
  }

  private static TrustManager[] trust(String authorities) throws IOException, GeneralSecurityException {
    if (authorities.isEmpty()) {
      var system = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      system.init((KeyStore) null);
      return system.getTrustManagers();
    }
    return new TrustManager[] {KnownAuthorities.of(Certificates.parse(authorities, "caBundle"))};
  }

  @Override
  public BackendConnection open(Backend backend) throws DialException {
    return open(backend, CONNECT_TIMEOUT);
  }

  @Override
  public BackendConnection open(Backend backend, Duration limit) throws DialException {
    try {
      var address = InetAddress.getByName(backend.host());
      if (!addressPolicy.allows(backend.role(), address, backend.port())) {
        throw Refusals.unavailable("address not allowed");
      }
      var plain = GoDialer.connect(address, backend.port(), limit);
      var socket = Sockets.startTls(tls, plain, name.orElse(backend.host()), name.isPresent(), limit);
      return new BackendConnection(backend, socket);
    } catch (IOException refused) {
      throw new DialException(backend.host(), backend.port(), refused);
    }
  }
}

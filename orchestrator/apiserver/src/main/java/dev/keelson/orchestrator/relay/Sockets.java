package dev.keelson.orchestrator.relay;

import dev.keelson.orchestrator.pki.Identity;
import dev.keelson.serving.http.tls.KeyStores;
import dev.keelson.serving.http.tls.KnownAuthorities;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;

/** What all connectors share: connecting, client certificates, and verifying server certificates. */
final class Sockets {
  private Sockets() {}

  static Socket connect(InetAddress address, int port, Duration limit) throws IOException {
    var socket = new Socket();
    socket.setTcpNoDelay(true);
    socket.connect(new InetSocketAddress(address, port), (int) limit.toMillis());
    return socket;
  }

  static KeyManager[] keys(Identity own) throws IOException, GeneralSecurityException {
    return KeyStores.presenting(own.key(), own.chain());
  }

  static TrustManager[] trust(List<X509Certificate> authorities) throws IOException, GeneralSecurityException {
    return new TrustManager[] {KnownAuthorities.of(authorities)};
  }

  /**
   * Begins TLS on a connection, which is closed if that fails.
   *
   * @param name of the other side
   * @param isNamed whether its certificate must be for that name or address
   * @param limit to wait for each of its messages
   */
  static SSLSocket secure(SSLContext tls, Socket plain, String name, boolean isNamed, Duration limit)
      throws IOException {
    var socket = (SSLSocket) tls.getSocketFactory().createSocket(plain, name, plain.getPort(), true);
    if (isNamed) {
      var parameters = socket.getSSLParameters();
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
      socket.setSSLParameters(parameters);
    }
    socket.setSoTimeout((int) limit.toMillis());
    try {
      socket.startHandshake();
    } catch (IOException refused) {
      plain.close();
      throw refused;
    }
    socket.setSoTimeout(0);
    return socket;
  }
}

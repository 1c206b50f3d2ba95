package dev.keelson.serving.http.client;

import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/** Opens TLS connections. A timeout of zero means no timeout. */
public final class Sockets {
  private Sockets() {}

  /**
   * Performs the TLS handshake on a connection, which is closed if that fails.
   *
   * @param host the server's name or address
   * @param verifyHost whether the server's certificate must be valid for {@code host}
   * @param timeout the timeout of each read of the handshake
   */
  public static SSLSocket startTls(SSLContext tls, Socket plain, String host, boolean verifyHost, Duration timeout)
      throws IOException {
    try {
      var socket = (SSLSocket) tls.getSocketFactory().createSocket(plain, host, plain.getPort(), true);
      if (verifyHost) {
        var parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
      }
      socket.setSoTimeout((int) timeout.toMillis());
      socket.startHandshake();
      socket.setSoTimeout(0);
      return socket;
    } catch (IOException failure) {
      plain.close();
      throw failure;
    }
  }

  /** Formats an address as in a URL: {@code 10.0.0.7:80}, {@code [fd00::7]:80}. */
  public static String authority(String host, int port) {
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
  }
}

package dev.keelson.serving.http.client;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/** Opens TCP and TLS connections. A timeout of zero means no timeout. */
public final class Sockets {
  /** Long enough for one retransmission of a SYN. */
  private static final long ATTEMPT_MILLIS_MIN = 2_000;

  private Sockets() {}

  /** Tries all addresses of a host in turn: Java lists those of IPv4 first, even on a machine that has only IPv6. */
  public static Socket connectToAny(String host, int port, Duration timeout) throws IOException {
    return connectToAny(List.of(InetAddress.getAllByName(host)), port, timeout);
  }

  /** Addresses that do not respond share the timeout. If all fail, the error is that of the first, as in Go. */
  static Socket connectToAny(List<InetAddress> addresses, int port, Duration timeout) throws IOException {
    long share = Math.min(timeout.toMillis(), Math.max(ATTEMPT_MILLIS_MIN, timeout.toMillis() / addresses.size()));
    try {
      return connect(addresses.getFirst(), port, Duration.ofMillis(share));
    } catch (IOException failure) {
      var left = failure instanceof SocketTimeoutException ? timeout.minusMillis(share) : timeout;
      if (addresses.size() > 1 && (timeout.isZero() || left.toMillis() > 0)) {
        try {
          return connectToAny(addresses.subList(1, addresses.size()), port, left);
        } catch (IOException next) {
          failure.addSuppressed(next);
        }
      }
      throw failure;
    }
  }

  /** Takes a resolved address, so that no second DNS lookup can replace an address that the caller has checked. */
  public static Socket connect(InetAddress address, int port, Duration timeout) throws IOException {
    var remote = new InetSocketAddress(address, port);
    var socket = new Socket();
    try {
      socket.setTcpNoDelay(true);
      socket.connect(remote, (int) timeout.toMillis());
      return socket;
    } catch (IOException failure) {
      socket.close();
      throw failure;
    }
  }

  /**
   * Performs the TLS handshake on a connection, which is closed if that fails.
   *
   * @param host the server's name or address
   * @param verifyHost whether the server's certificate must be valid for {@code host}
   * @param timeout for each read of the handshake
   */
  public static SSLSocket secure(SSLContext tls, Socket plain, String host, boolean verifyHost, Duration timeout)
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

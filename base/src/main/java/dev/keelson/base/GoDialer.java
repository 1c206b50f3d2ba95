package dev.keelson.base;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;

/** Opens TCP connections as Go does: to any address of a host, and with TCP_NODELAY. A timeout of zero means none. */
public final class GoDialer {
  /** Long enough for one retransmission of a SYN. */
  private static final long ATTEMPT_MILLIS_MIN = 2_000;

  private GoDialer() {}

  /** Tries all addresses of a host in turn: Java lists IPv4 addresses first, even on a machine that has only IPv6. */
  public static Socket connect(String host, int port, Duration timeout) throws IOException {
    return connect(List.of(InetAddress.getAllByName(host)), port, timeout);
  }

  /** Addresses that do not respond share the timeout. If all fail, the error is that of the first, as in Go. */
  public static Socket connect(List<InetAddress> addresses, int port, Duration timeout) throws IOException {
    long share = Math.min(timeout.toMillis(), Math.max(ATTEMPT_MILLIS_MIN, timeout.toMillis() / addresses.size()));
    try {
      return connect(addresses.getFirst(), port, Duration.ofMillis(share));
    } catch (IOException failure) {
      var left = failure instanceof SocketTimeoutException ? timeout.minusMillis(share) : timeout;
      if (addresses.size() > 1 && (timeout.isZero() || left.toMillis() > 0)) {
        try {
          return connect(addresses.subList(1, addresses.size()), port, left);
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
}

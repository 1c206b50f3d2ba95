package dev.keelson.agent.pod.probe.wire;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.Locale;

/** Opens connections, and explains why that fails. */
public final class Dial {
  private Dial() {}

  /** Connects; fails with a message like {@code dial tcp 10.0.0.7:80: connect: connection refused}. */
  public static Socket to(String host, int port, Deadline deadline) throws IOException {
    var address = new InetSocketAddress(host, port);
    if (address.isUnresolved()) {
      throw new IOException("dial tcp: lookup " + host + ": no such host");
    }
    var socket = new Socket();
    try {
      socket.connect(address, deadline.millis());
      return socket;
    } catch (SocketTimeoutException late) {
      socket.close();
      throw late(host, port, late);
    } catch (IOException failure) {
      socket.close();
      throw new IOException("dial tcp " + address(host, port) + ": connect: " + words(failure), failure);
    }
  }

  private static SocketTimeoutException late(String host, int port, SocketTimeoutException cause) {
    var late = new SocketTimeoutException("dial tcp " + address(host, port) + ": i/o timeout");
    late.initCause(cause);
    return late;
  }

  /** {@code 10.0.0.7:80}, {@code [fd00::7]:80}. */
  static String address(String host, int port) {
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
  }

  /** Java begins them with a capital, and is the only one to do so. */
  static String words(IOException failure) {
    var message = failure.getMessage();
    return message == null ? failure.getClass().getSimpleName() : message.toLowerCase(Locale.ROOT);
  }
}

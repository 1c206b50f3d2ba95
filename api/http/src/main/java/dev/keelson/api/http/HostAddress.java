package dev.keelson.api.http;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;

/** Finds the address at which others can reach this machine. */
public final class HostAddress {
  /** A documentation address (RFC 5737), which is routed like any remote one. Nothing is sent there. */
  private static final InetSocketAddress FAR_AWAY = new InetSocketAddress("198.51.100.1", 9);

  private HostAddress() {}

  /**
   * The address that a server publishes unless its operator has set one (kubernetes' ResolveBindAddress): the one it
   * listens on, or if that is a wildcard or loopback, that of the interface with the default route.
   */
  public static String advertised(String bindAddress) {
    var bound = new InetSocketAddress(bindAddress, 0).getAddress();
    if (!bound.isAnyLocalAddress() && !bound.isLoopbackAddress()) {
      return bindAddress;
    }
    try (var socket = new DatagramSocket()) {
      socket.connect(FAR_AWAY);
      return socket.getLocalAddress().getHostAddress();
    } catch (IOException | UncheckedIOException alone) {
      return InetAddress.getLoopbackAddress().getHostAddress();
    }
  }
}

package dev.keelson.serving.http;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.Optional;

/** Finds the address at which others can reach this machine. */
public final class HostAddress {
  /** A documentation address (RFC 5737), which is routed like any remote one. Nothing is sent there. */
  public static final InetAddress REMOTE_IPV4 = InetAddress.ofLiteral("198.51.100.1");
  /** An IPv6 documentation address (RFC 3849), outside the prefixes that examples and test networks use. */
  public static final InetAddress REMOTE_IPV6 = InetAddress.ofLiteral("2001:db8:ffff:fffe::1");
  private static final int DISCARD_PORT = 9;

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
    return sourceAddressFor(REMOTE_IPV4).orElseGet(InetAddress::getLoopbackAddress).getHostAddress();
  }

  /** The source address of packets to a destination; empty without a route. */
  public static Optional<InetAddress> sourceAddressFor(InetAddress destination) {
    try (var socket = new DatagramSocket()) {
      socket.connect(new InetSocketAddress(destination, DISCARD_PORT));
      return Optional.of(socket.getLocalAddress()).filter(own -> !own.isAnyLocalAddress());
    } catch (IOException | UncheckedIOException | UnsupportedAddressTypeException noRoute) {
      return Optional.empty();
    }
  }
}

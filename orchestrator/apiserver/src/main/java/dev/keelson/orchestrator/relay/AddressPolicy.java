package dev.keelson.orchestrator.relay;

import dev.keelson.orchestrator.relay.Backend.Role;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.List;
import java.util.stream.Stream;

/**
 * Decides to which addresses requests may be forwarded. This server can reach addresses that its users cannot, such as
 * the store and local services. Pods and nodes report their own addresses, so a forged one must not give access to
 * these.
 *
 * @param own the listen addresses of this server and its store, which are always denied
 * @param loopback whether users may reach other loopback addresses
 */
public record AddressPolicy(List<InetSocketAddress> own, boolean loopback) {
  public AddressPolicy {
    own = List.copyOf(own);
  }

  /** Returns a policy that also denies this address. */
  public AddressPolicy alsoDenying(InetSocketAddress another) {
    return new AddressPolicy(Stream.concat(own.stream(), Stream.of(another)).toList(), loopback);
  }

  /** Whether a connection is allowed. Call it with the resolved address that is dialled, after any DNS lookup. */
  boolean allows(Role role, InetAddress address, int port) {
    if (own.stream().anyMatch(listener -> isAt(listener, address, port))) {
      return false;
    }
    return address.isLoopbackAddress() ? loopback || role == Role.AGENT : isGlobal(address);
  }

  /** Whether this is a global unicast address in Go's sense, which includes private ranges. */
  private static boolean isGlobal(InetAddress address) {
    return !address.isAnyLocalAddress() && !address.isLinkLocalAddress() && !address.isMulticastAddress()
        && !address.getHostAddress().equals("255.255.255.255");
  }

  private static boolean isAt(InetSocketAddress listener, InetAddress address, int port) {
    if (listener.isUnresolved() || listener.getPort() != port) {
      return false;
    }
    return listener.getAddress().equals(address)
        || (listener.getAddress().isAnyLocalAddress() && isLocalAddress(address));
  }

  private static boolean isLocalAddress(InetAddress address) {
    try {
      return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
    } catch (SocketException unknown) {
      return true;
    }
  }
}

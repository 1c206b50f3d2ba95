package dev.keelson.orchestrator.object;

import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.value.IpSyntax;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;

/** The IP addresses of a node. Nodes write them themselves, so invalid ones are ignored. */
public final class NodeIps {
  /** Servers set this annotation to the translated address of a node that they cannot connect to. */
  public static final String BEHIND_NAT = "keelson.dev/behind-nat";

  /** Users set this annotation if a router translates the source address of a node that is still reachable. */
  public static final String VXLAN_SOURCE = "keelson.dev/vxlan-source";

  private static final int PORT_MAX = 65_535;

  private NodeIps() {}

  public static List<InetAddress> internal(Node node) {
    return ofType(node, "InternalIP");
  }

  public static List<InetAddress> external(Node node) {
    return ofType(node, "ExternalIP").stream().filter(NodeIps::isRoutable).toList();
  }

  /** Returns the node's first internal address with the port of its agent, if another machine may connect to that. */
  public static Optional<InetSocketAddress> agent(Node node) {
    int port = node.status().daemonEndpoints().kubeletEndpoint().port();
    return internal(node).stream().findFirst().filter(ip -> isRoutable(ip) && port > 0 && port <= PORT_MAX)
        .map(ip -> new InetSocketAddress(ip, port));
  }

  /** The public address of the router that hides the node from the servers, if there is one. */
  public static Optional<InetAddress> router(Node node) {
    return IpSyntax.parse(node.annotation(BEHIND_NAT));
  }

  public static boolean isBehindNat(Node node) {
    return router(node).isPresent();
  }

  /** False for loopback, link-local, wildcard and multicast addresses, which could reach the caller's own services. */
  public static boolean isRoutable(InetAddress ip) {
    return !ip.isLoopbackAddress() && !ip.isAnyLocalAddress() && !ip.isLinkLocalAddress() && !ip.isMulticastAddress();
  }

  private static List<InetAddress> ofType(Node node, String type) {
    return node.status().addresses().stream().filter(address -> address.type().equals(type))
        .flatMap(address -> IpSyntax.parse(address.address()).stream()).toList();
  }
}

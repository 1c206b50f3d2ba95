package dev.keelson.orchestrator.object;

import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.value.IpSyntax;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;

/** The IP addresses of a node. Nodes write them themselves, so invalid ones are ignored. */
public final class NodeIps {
  /** Servers set this annotation to the translated address of a node that they cannot connect to. */
  public static final String BEHIND_NAT = "keelson.dev/behind-nat";

  /** Users set this one if a router translates the source address of a node that the others can still reach. */
  public static final String VXLAN_SOURCE = "keelson.dev/vxlan-source";

  private NodeIps() {}

  public static List<InetAddress> internal(Node node) {
    return ofType(node, "InternalIP");
  }

  public static List<InetAddress> external(Node node) {
    return ofType(node, "ExternalIP").stream().filter(NodeIps::isRoutable).toList();
  }

  /** The public address of the router that hides the node from the servers, if there is one. */
  public static Optional<InetAddress> router(Node node) {
    return IpSyntax.parse(node.annotation(BEHIND_NAT));
  }

  public static boolean isBehindNat(Node node) {
    return router(node).isPresent();
  }

  /** A node's addresses must not direct connections to the local services of another machine. */
  public static boolean isRoutable(InetAddress ip) {
    return !ip.isLoopbackAddress() && !ip.isAnyLocalAddress() && !ip.isLinkLocalAddress() && !ip.isMulticastAddress();
  }

  private static List<InetAddress> ofType(Node node, String type) {
    return node.status().addresses().stream().filter(address -> address.type().equals(type))
        .flatMap(address -> IpSyntax.parse(address.address()).stream()).toList();
  }
}

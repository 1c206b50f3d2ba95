package dev.keelson.agent.network.podnetwork;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.object.NodeIps;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.value.IpSyntax;
import java.net.InetAddress;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Builds the commands for the VXLAN tunnel that carries pod traffic where direct routes do not work. No MAC learning is
 * needed, because the MAC address of each node's end is derived from the node's IP address. A device uses either IPv4
 * or IPv6 between nodes, so there may be two.
 */
final class Tunnel {
  private static final String DEVICE = "keelson-vxlan";
  private static final String DEVICE_IPV6 = DEVICE + "6";

  /** The overhead of Ethernet, VXLAN, UDP and IPv4 or IPv6 headers. */
  private static final int HEADER_BYTES = 50;
  private static final int HEADER_BYTES_IPV6 = 70;

  private static final String ID = "1";

  /** Linux' default, which is older than IANA's port. */
  static final int PORT = 8472;

  /** The offset in an IPv6 {@link #hop} at which the hash of the node's address begins. */
  private static final int DIGEST_FROM = 11;

  private Tunnel() {}

  /** Returns the addresses to which NAT translates the node's address, according to its annotation. */
  static List<String> translatedSources(Node node) {
    return Stream.of(node.annotation(NodeIps.VXLAN_SOURCE).split(",", -1))
        .flatMap(text -> IpSyntax.parse(text.strip()).stream()).map(IpSyntax::text).toList();
  }

  static boolean isTunnelDevice(String device) {
    return device.equals(DEVICE) || device.equals(DEVICE_IPV6);
  }

  /** Returns the name of the device for nodes with addresses of this family. */
  static String device(String address) {
    return Peer.isIpv6(address) ? DEVICE_IPV6 : DEVICE;
  }

  /** Returns the MTU inside the tunnel. */
  static int mtu(Underlay underlay) {
    return underlay.mtu() - (Peer.isIpv6(underlay.address()) ? HEADER_BYTES_IPV6 : HEADER_BYTES);
  }

  /**
   * Whether the device is configured correctly, according to {@code ip -d -j addr show}. If an agent stopped while it
   * created one, that device is not up.
   */
  static boolean isConfigured(JsonNode listing, Underlay underlay) {
    return listing.valueStream().anyMatch(link -> link.path("ifname").asText().equals(device(underlay.address()))
        && link.path("mtu").asInt() == mtu(underlay)
        && link.path("linkinfo").path("info_data").path(Peer.isIpv6(underlay.address()) ? "local6" : "local").asText()
            .equals(underlay.address())
        && link.path("flags").valueStream().anyMatch(flag -> flag.asText().equals("UP")));
  }

  /**
   * Returns the commands that create this node's end.
   *
   * @param podNetwork this node's pod network; its first address, which no pod gets, becomes the device's address
   */
  static List<List<String>> createCommands(Underlay underlay, String podNetwork) {
    var device = device(underlay.address());
    return List.of(
        List.of("ip", "link", "add", device, "address", macAddress(hop(underlay.address())), "mtu",
            Integer.toString(mtu(underlay)), "type", "vxlan", "id", ID, "local", underlay.address(),
            "dev", underlay.device(), "dstport", Integer.toString(PORT), "nolearning"),
        Peer.isIpv6(podNetwork)
            ? List.of("ip", "addr", "add", ownAddress(podNetwork) + "/128", "dev", device, "nodad")
            : List.of("ip", "addr", "add", ownAddress(podNetwork) + "/32", "dev", device),
        List.of("ip", "link", "set", device, "up"));
  }

  /** Returns the node's own address in its pod network. */
  static String ownAddress(String podNetwork) {
    return podNetwork.replaceFirst("/.*", "");
  }

  /** Returns the commands that add the forwarding and neighbour entries for another node's end. */
  static List<List<String>> addPeer(String gateway) {
    var mac = macAddress(hop(gateway));
    return List.of(
        List.of("bridge", "fdb", "replace", mac, "dev", device(gateway), "dst", gateway, "self", "permanent"),
        List.of("ip", "neigh", "replace", hop(gateway), "lladdr", mac, "dev", device(gateway), "nud", "permanent"));
  }

  /** Returns the commands that delete the forwarding and neighbour entries for a route's hop. */
  static List<List<String>> removePeer(String hop) {
    return List.of(
        List.of("bridge", "fdb", "del", macAddress(hop), "dev", device(hop), "self"),
        List.of("ip", "neigh", "del", hop, "dev", device(hop)));
  }

  /**
   * Returns the gateway for routes through the tunnel: the node's address, or for IPv6 a link-local address derived
   * from it, because Linux rejects a gateway that it already reaches through another device.
   */
  static String hop(String gateway) {
    if (!Peer.isIpv6(gateway)) {
      return gateway;
    }
    var digest = UUID.nameUUIDFromBytes(InetAddress.ofLiteral(gateway).getAddress()).toString();
    return IpSyntax.parse("fe80::" + digest.substring(0, 2) + ":" + digest.substring(2, 6) + ":"
        + digest.substring(9, 13)).map(IpSyntax::text).orElseThrow();
  }

  /** Derives a MAC address; for IPv4 in the same way as the CNI reference plugins do from a pod's address. */
  private static String macAddress(String hop) {
    var bytes = InetAddress.ofLiteral(hop).getAddress();
    var digits = HexFormat.ofDelimiter(":");
    return Peer.isIpv6(hop) ? "0a:" + digits.formatHex(bytes, DIGEST_FROM, bytes.length)
        : "0a:58:" + digits.formatHex(bytes);
  }
}

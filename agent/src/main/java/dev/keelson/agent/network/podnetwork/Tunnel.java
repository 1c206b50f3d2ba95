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
 * Carries packets between pods inside packets between their nodes (VXLAN), where direct routes do not work. Nobody has
 * to learn who is where: the card's address of each node's end follows from the node's own. A device speaks IPv4 or
 * IPv6 with other nodes, so there may be two.
 */
final class Tunnel {
  private static final String DEVICE = "keelson-vxlan";
  private static final String DEVICE_OF_SIX = DEVICE + "6";

  /** Headers of Ethernet, VXLAN, UDP and IPv4, or IPv6. */
  private static final int HEADER_BYTES = 50;
  private static final int HEADER_BYTES_OF_SIX = 70;

  private static final String ID = "1";

  /** Linux' default, which is older than IANA's port. */
  static final int PORT = 8472;

  /** Of a hop, where the digest of the node's address begins. */
  private static final int DIGEST_FROM = 11;

  private Tunnel() {}

  /** The addresses to which routers translate that of the node, according to its annotation. */
  static List<String> translatedSources(Node node) {
    return Stream.of(node.annotation(NodeIps.VXLAN_SOURCE).split(",", -1))
        .flatMap(text -> IpSyntax.parse(text.strip()).stream()).map(IpSyntax::text).toList();
  }

  static boolean is(String device) {
    return device.equals(DEVICE) || device.equals(DEVICE_OF_SIX);
  }

  /** The one to nodes with addresses of this kind. */
  static String device(String address) {
    return Peer.isSix(address) ? DEVICE_OF_SIX : DEVICE;
  }

  /** How long a packet may be that is carried there. */
  static int mtu(Underlay underlay) {
    return underlay.mtu() - (Peer.isSix(underlay.address()) ? HEADER_BYTES_OF_SIX : HEADER_BYTES);
  }

  /**
   * Whether the device is configured correctly, according to {@code ip -d -j addr show}. If an agent stopped while it
   * created one, that device is not up.
   */
  static boolean fits(JsonNode listing, Underlay underlay) {
    return listing.valueStream().anyMatch(link -> link.path("ifname").asText().equals(device(underlay.address()))
        && link.path("mtu").asInt() == mtu(underlay)
        && link.path("linkinfo").path("info_data").path(Peer.isSix(underlay.address()) ? "local6" : "local").asText()
            .equals(underlay.address())
        && link.path("flags").valueStream().anyMatch(flag -> flag.asText().equals("UP")));
  }

  /**
   * Makes this node's end.
   *
   * @param podNetwork whose first address, which no pod gets, is the node's own when it speaks to pods over there
   */
  static List<List<String>> open(Underlay underlay, String podNetwork) {
    var device = device(underlay.address());
    return List.of(
        List.of("ip", "link", "add", device, "address", card(hop(underlay.address())), "mtu",
            Integer.toString(mtu(underlay)), "type", "vxlan", "id", ID, "local", underlay.address(),
            "dev", underlay.device(), "dstport", Integer.toString(PORT), "nolearning"),
        Peer.isSix(podNetwork)
            ? List.of("ip", "addr", "add", ownAddress(podNetwork) + "/128", "dev", device, "nodad")
            : List.of("ip", "addr", "add", ownAddress(podNetwork) + "/32", "dev", device),
        List.of("ip", "link", "set", device, "up"));
  }

  /** The node's own address in its pod network. */
  static String ownAddress(String podNetwork) {
    return podNetwork.replaceFirst("/.*", "");
  }

  /** Tells where another node's end is. */
  static List<List<String>> meet(String gateway) {
    var card = card(hop(gateway));
    return List.of(
        List.of("bridge", "fdb", "replace", card, "dev", device(gateway), "dst", gateway, "self", "permanent"),
        List.of("ip", "neigh", "replace", hop(gateway), "lladdr", card, "dev", device(gateway), "nud", "permanent"));
  }

  /** The contrary, for the hop that a route leads to. */
  static List<List<String>> forget(String hop) {
    return List.of(
        List.of("bridge", "fdb", "del", card(hop), "dev", device(hop), "self"),
        List.of("ip", "neigh", "del", hop, "dev", device(hop)));
  }

  /**
   * What routes to a node's pods name: the node's address, or for IPv6 one of the tunnel's own wire, as Linux refuses
   * the node's when it knows another way there.
   */
  static String hop(String gateway) {
    if (!Peer.isSix(gateway)) {
      return gateway;
    }
    var digest = UUID.nameUUIDFromBytes(InetAddress.ofLiteral(gateway).getAddress()).toString();
    return IpSyntax.parse("fe80::" + digest.substring(0, 2) + ":" + digest.substring(2, 6) + ":"
        + digest.substring(9, 13)).map(IpSyntax::text).orElseThrow();
  }

  /** For IPv4 as the reference plugins make one of a pod's address. */
  private static String card(String hop) {
    var bytes = InetAddress.ofLiteral(hop).getAddress();
    var digits = HexFormat.ofDelimiter(":");
    return Peer.isSix(hop) ? "0a:" + digits.formatHex(bytes, DIGEST_FROM, bytes.length)
        : "0a:58:" + digits.formatHex(bytes);
  }
}

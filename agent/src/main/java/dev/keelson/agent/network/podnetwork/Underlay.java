package dev.keelson.agent.network.podnetwork;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.value.IpSyntax;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * A network on which this node has its address.
 *
 * @param device the node's interface, such as {@code eth0}
 * @param networks the networks that the interface reaches without a router
 */
record Underlay(String device, String address, List<String> networks, int mtu) {
  Underlay {
    networks = List.copyOf(networks);
  }

  /**
   * Returns the first underlay of each IP family; none if the node's address belongs to a NAT device in front of it.
   *
   * @param links the output of {@code ip -j addr show}
   * @param routes the output of {@code ip -j -6 route show}; an IPv6 address's prefix often does not show its subnet
   */
  static List<Underlay> of(JsonNode links, JsonNode routes, Collection<String> addresses) {
    var all = links.valueStream().flatMap(link -> link.path("addr_info").valueStream()
        .filter(each -> addresses.contains(each.path("local").asText()))
        .map(each -> of(link, each, routes))).toList();
    return Stream.of(false, true)
        .flatMap(ipv6 -> all.stream().filter(each -> Peer.isIpv6(each.address()) == ipv6).limit(1)).toList();
  }

  private static Underlay of(JsonNode link, JsonNode info, JsonNode routes) {
    var device = link.path("ifname").asText();
    var address = info.path("local").asText();
    var onLink = Peer.isIpv6(address) ? routes.valueStream()
        .filter(route -> route.path("dev").asText().equals(device) && !route.has("gateway"))
        .map(route -> route.path("dst").asText()).filter(network -> network.contains("/")) : Stream.<String>of();
    return new Underlay(device, address,
        Stream.concat(Stream.of(address + "/" + info.path("prefixlen").asText()), onLink).toList(),
        link.path("mtu").asInt());
  }

  /** Whether no router is between the node and that address. */
  boolean reaches(String other) {
    return other.equals(address) || networks.stream().anyMatch(network ->
        IpSyntax.contains(network, other + (Peer.isIpv6(other) ? "/128" : "/32")));
  }
}

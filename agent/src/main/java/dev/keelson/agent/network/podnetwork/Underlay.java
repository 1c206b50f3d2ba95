package dev.keelson.agent.network.podnetwork;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.value.IpSyntax;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * A network on which this node has its address.
 *
 * @param device of the node, such as {@code eth0}
 * @param networks whose addresses are reached there without a router
 * @param mtu how long a packet may be there
 */
record Underlay(String device, String address, List<String> networks, int mtu) {
  Underlay {
    networks = List.copyOf(networks);
  }

  /**
   * The first for IPv4 and the first for IPv6; none if the node's address is that of a translator in front of it.
   *
   * @param links what {@code ip -j addr show} told
   * @param routes what {@code ip -j -6 route show} told: an address of IPv6 often says nothing of its network
   */
  static List<Underlay> of(JsonNode links, JsonNode routes, Collection<String> addresses) {
    var all = links.valueStream().flatMap(link -> link.path("addr_info").valueStream()
        .filter(each -> addresses.contains(each.path("local").asText()))
        .map(each -> of(link, each, routes))).toList();
    return Stream.of(false, true)
        .flatMap(six -> all.stream().filter(each -> Peer.isSix(each.address()) == six).limit(1)).toList();
  }

  private static Underlay of(JsonNode link, JsonNode info, JsonNode routes) {
    var device = link.path("ifname").asText();
    var address = info.path("local").asText();
    var near = Peer.isSix(address) ? routes.valueStream()
        .filter(route -> route.path("dev").asText().equals(device) && !route.has("gateway"))
        .map(route -> route.path("dst").asText()).filter(network -> network.contains("/")) : Stream.<String>of();
    return new Underlay(device, address,
        Stream.concat(Stream.of(address + "/" + info.path("prefixlen").asText()), near).toList(),
        link.path("mtu").asInt());
  }

  /** Whether no router is between the node and that address. */
  boolean reaches(String other) {
    return other.equals(address) || networks.stream().anyMatch(network ->
        IpSyntax.contains(network, other + (Peer.isSix(other) ? "/128" : "/32")));
  }
}

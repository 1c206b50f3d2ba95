package dev.keelson.agent.network.podnetwork;

import dev.keelson.agent.network.address.Network;
import dev.keelson.agent.network.address.PodRanges;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.value.IpSyntax;
import java.util.List;
import java.util.Optional;

/**
 * A node's addresses and pod networks.
 *
 * @param podNetworks empty until the node has been assigned some
 */
record Peer(String name, List<String> addresses, List<String> podNetworks) {
  Peer {
    addresses = List.copyOf(addresses);
    podNetworks = List.copyOf(podNetworks);
  }

  /** Nodes write their addresses themselves, and they are not validated, so invalid ones are ignored. */
  static Peer of(Node node, PodRanges ranges) {
    var name = node.name();
    return new Peer(name,
        node.status().addresses().stream()
            .filter(address -> address.type().equals("InternalIP"))
            .flatMap(address -> IpSyntax.parse(address.address()).stream())
            .filter(address -> !address.isAnyLocalAddress() && !address.isMulticastAddress())
            .map(IpSyntax::text).toList(),
        ranges.ownedBy(name).stream().map(Network::toString).toList());
  }

  /** Returns the node's address in the IP family of the network. */
  Optional<String> gateway(String network) {
    return addresses.stream().filter(address -> sameFamily(address, network)).findFirst();
  }

  /** Whether both are IPv4, or both IPv6. */
  static boolean sameFamily(String one, String other) {
    return isIpv6(one) == isIpv6(other);
  }

  static boolean isIpv6(String address) {
    return address.indexOf(':') >= 0;
  }
}

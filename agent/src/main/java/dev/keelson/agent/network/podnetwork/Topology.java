package dev.keelson.agent.network.podnetwork;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.object.ClusterNetwork.Mode;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The nodes and this machine's devices, as one round sees them.
 *
 * @param peers all nodes, including this one
 * @param links the output of {@code ip -d -j addr show}
 * @param mtuMax the operator's limit for the packets of pods
 */
record Topology(Mode mode, Peer self, List<Peer> peers, List<Underlay> underlays, JsonNode links, OptionalInt mtuMax) {
  Topology {
    peers = List.copyOf(peers);
    underlays = List.copyOf(underlays);
  }

  List<Peer> others() {
    return peers.stream().filter(peer -> !peer.name().equals(self.name())).toList();
  }

  /** Whether no router is between this node and the address. */
  boolean isOnLink(String address) {
    return underlays.stream().filter(underlay -> Peer.sameFamily(underlay.address(), address))
        .allMatch(underlay -> underlay.reaches(address));
  }

  /** Returns this node's pod network in the family of the address. */
  Optional<String> ownNetwork(String address) {
    return self.podNetworks().stream().filter(network -> Peer.sameFamily(network, address)).findFirst();
  }

  int capMtu(int mtu) {
    return Math.min(mtu, mtuMax.orElse(mtu));
  }

  Optional<JsonNode> link(String device) {
    return links.valueStream().filter(link -> link.path("ifname").asText().equals(device)).findFirst();
  }
}

package dev.keelson.agent.network.policy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.agent.network.address.Network;
import dev.keelson.agent.network.firewall.Family;
import dev.keelson.orchestrator.object.Metadata;
import java.util.List;

/**
 * The node whose pods are protected.
 *
 * @param podNetworks where its pods have their addresses
 */
record ProtectedNode(String node, List<String> podNetworks) {
  ProtectedNode {
    podNetworks = List.copyOf(podNetworks);
  }

  static ProtectedNode of(JsonNode node) {
    return new ProtectedNode(Metadata.name(node),
        Network.parseAll(node.path("spec").path("podCIDRs")).stream().map(Network::toString).toList());
  }

  List<String> podNetworks(Family family) {
    return podNetworks.stream().filter(network -> Family.of(network) == family).toList();
  }
}

package dev.keelson.agent.network.proxy.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.agent.network.address.Network;
import dev.keelson.agent.network.firewall.Family;
import dev.keelson.orchestrator.object.Metadata;
import java.util.List;

/**
 * The location of this node in the cluster.
 *
 * @param zone empty when it is in none
 * @param podNetworks whose packets come from pods of this node
 */
public record NodeLocation(String node, String zone, List<String> podNetworks) {
  public NodeLocation {
    podNetworks = List.copyOf(podNetworks);
  }

  /** As the API has the node. */
  public static NodeLocation of(JsonNode node) {
    return new NodeLocation(Metadata.name(node),
        node.path("metadata").path("labels").path("topology.kubernetes.io/zone").asText(""),
        Network.parseAll(node.path("spec").path("podCIDRs")).stream().map(Network::toString).toList());
  }

  /** Those of one kind. */
  public List<String> podNetworks(Family family) {
    return podNetworks.stream().filter(network -> Family.of(network) == family).toList();
  }
}

package dev.keelson.agent.network.proxy.plan;

import dev.keelson.agent.network.address.Network;
import dev.keelson.agent.network.address.PodRanges;
import dev.keelson.agent.network.firewall.Family;
import dev.keelson.orchestrator.object.ClusterNetwork;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.util.List;

/**
 * The location of this node in the cluster.
 *
 * @param zone empty if the node has no zone label
 * @param podNetworks the source ranges of this node's pods. Another network plugin may give pods any address of the
 *     cluster's range, as Calico does.
 */
public record NodeLocation(String node, String zone, List<String> podNetworks) {
  public NodeLocation {
    podNetworks = List.copyOf(podNetworks);
  }

  public static NodeLocation of(Node node) {
    var claim = PodRanges.Claim.of(node);
    boolean anywhere = ClusterNetwork.of(node).mode() == ClusterNetwork.Mode.NONE && !claim.cluster().isEmpty();
    return new NodeLocation(node.name(),
        node.label("topology.kubernetes.io/zone"),
        (anywhere ? claim.cluster() : claim.networks()).stream().map(Network::toString).toList());
  }

  public List<String> podNetworks(Family family) {
    return podNetworks.stream().filter(network -> Family.of(network) == family).toList();
  }
}

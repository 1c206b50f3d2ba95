package dev.keelson.agent.network.policy;

import dev.keelson.agent.network.address.Network;
import dev.keelson.agent.network.firewall.Family;
import dev.keelson.orchestrator.object.ClusterNetwork;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.value.IpSyntax;
import java.util.List;

/**
 * The node whose pods are protected.
 *
 * @param podNetworks the node's pod CIDRs
 * @param isForeign whether another plugin provides the pod network, which need not use those ranges
 */
record ProtectedNode(String node, List<String> podNetworks, boolean isForeign) {
  ProtectedNode {
    podNetworks = List.copyOf(podNetworks);
  }

  static ProtectedNode of(Node node) {
    return new ProtectedNode(node.name(),
        Network.parseAll(node.spec().podCIDRs()).stream().map(Network::toString).toList(),
        ClusterNetwork.of(node).mode() == ClusterNetwork.Mode.NONE);
  }

  /**
   * Returns the ranges in which only pods of this node have addresses. None if its pods show that the network ignores
   * them, as Calico does: pods of other nodes may then have such an address.
   */
  List<String> exclusiveNetworks(Family family, List<PolicyPod> here) {
    var own = podNetworks.stream().filter(network -> Family.of(network) == family).toList();
    var host = family == Family.IPV4 ? "/32" : "/128";
    return isForeign && here.stream().flatMap(pod -> pod.addresses(family).stream())
        .anyMatch(address -> own.stream().noneMatch(network -> IpSyntax.contains(network, address + host)))
        ? List.of() : own;
  }
}

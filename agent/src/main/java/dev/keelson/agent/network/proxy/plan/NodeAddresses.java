package dev.keelson.agent.network.proxy.plan;

import dev.keelson.agent.network.address.PodRanges;
import dev.keelson.orchestrator.object.KubeletNodes;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.net.InetAddress;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The addresses of all nodes and their pods.
 *
 * @param agentPorts for each address of a node, the port of its agent's API
 * @param hasKubelets whether some node runs a kubelet, and so needs the DNS servers of others
 */
public record NodeAddresses(Map<InetAddress, Set<Integer>> agentPorts, PodRanges pods, boolean hasKubelets) {
  /** Before any node is known. */
  public static final NodeAddresses NONE = of(List.of(), "");

  /** As the node {@code self} sees them. */
  public static NodeAddresses of(Collection<Node> nodes, String self) {
    var ports = new HashMap<InetAddress, Set<Integer>>();
    for (var node : nodes) {
      PodRanges.Claim.of(node).addresses()
          .forEach(address -> ports.computeIfAbsent(address, _ -> new HashSet<>()).add(agentPort(node)));
    }
    return new NodeAddresses(ports, PodRanges.of(nodes, self), nodes.stream().anyMatch(KubeletNodes::hasKubelet));
  }

  /** The fields of a node that {@link #of} reads. Nodes change all the time, but these hardly ever. */
  public static List<Object> inputs(Node node) {
    return List.of(PodRanges.Claim.of(node), agentPort(node), KubeletNodes.hasKubelet(node));
  }

  private static int agentPort(Node node) {
    return node.status().daemonEndpoints().kubeletEndpoint().port();
  }

  public boolean isNode(InetAddress address) {
    return agentPorts.containsKey(address);
  }
}

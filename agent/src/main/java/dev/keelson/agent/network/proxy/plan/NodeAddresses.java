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
  public static final NodeAddresses NONE = of(List.of(), "");

  /** Returns the addresses from the point of view of the node {@code self}. */
  public static NodeAddresses of(Collection<Node> nodes, String self) {
    var ports = new HashMap<InetAddress, Set<Integer>>();
    for (var node : nodes) {
      PodRanges.Claim.of(node).addresses()
          .forEach(address -> ports.computeIfAbsent(address, _ -> new HashSet<>()).add(agentPort(node)));
    }
    return new NodeAddresses(ports, PodRanges.of(nodes, self), nodes.stream().anyMatch(KubeletNodes::hasKubelet));
  }

  /** Returns the fields that {@link #of} reads, which change far less often than the Node. */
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

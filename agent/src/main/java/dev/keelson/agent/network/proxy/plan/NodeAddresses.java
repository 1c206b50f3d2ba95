package dev.keelson.agent.network.proxy.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.agent.network.address.PodRanges;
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
 */
public record NodeAddresses(Map<InetAddress, Set<Integer>> agentPorts, PodRanges pods) {
  /** Before any node is known. */
  public static final NodeAddresses NONE = of(List.of(), "");

  /** As the node {@code self} sees them. */
  public static NodeAddresses of(Collection<? extends JsonNode> nodes, String self) {
    var ports = new HashMap<InetAddress, Set<Integer>>();
    for (var node : nodes) {
      PodRanges.Claim.of(node).addresses()
          .forEach(address -> ports.computeIfAbsent(address, _ -> new HashSet<>()).add(agentPort(node)));
    }
    return new NodeAddresses(ports, PodRanges.of(nodes, self));
  }

  /** The fields of a node that {@link #of} reads. Nodes change all the time, but these hardly ever. */
  public static List<Object> inputs(JsonNode node) {
    return List.of(PodRanges.Claim.of(node), agentPort(node));
  }

  private static int agentPort(JsonNode node) {
    return node.at("/status/daemonEndpoints/kubeletEndpoint/Port").asInt();
  }

  public boolean isNode(InetAddress address) {
    return agentPorts.containsKey(address);
  }
}

package dev.keelson.agent.node;

import dev.keelson.orchestrator.client.liveness.Machines;
import dev.keelson.orchestrator.client.liveness.Reachability;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Probes another node for a server that gets no response from it. Thread-safe; blocks.
 *
 * @param nodes the nodes of the cluster; no other address is ever probed
 * @param suspected is notified first, because this agent may be using an API server on that node
 */
public record PeerProbes(String self, Supplier<List<Node>> nodes,
    BiFunction<InetSocketAddress, Duration, Reachability> kernel, Consumer<Node> suspected) {
  private static final Duration PROBE_TIMEOUT = Duration.ofMillis(800);
  private static final int REFERENCE_NODES_MAX = 3;

  public Reachability probe(String name) {
    var others = nodes.get().stream()
        .filter(node -> !node.name().equals(self) && Machines.endpoint(node).isPresent()).toList();
    var target = others.stream().filter(node -> node.name().equals(name)).findAny();
    target.ifPresent(suspected);
    var result = target.map(this::connect).orElse(Reachability.UNKNOWN);
    return result == Reachability.SILENT && isIsolated(others, name) ? Reachability.UNKNOWN : result;
  }

  /** Whether no other Ready node responds either, as when a firewall admits only servers to the agents' port. */
  private boolean isIsolated(List<Node> others, String target) {
    return others.stream().filter(node -> !node.name().equals(target) && node.status().isTrue("Ready"))
        .limit(REFERENCE_NODES_MAX).noneMatch(node -> connect(node) == Reachability.ANSWERS);
  }

  private Reachability connect(Node node) {
    return kernel.apply(Machines.endpoint(node).orElseThrow(), PROBE_TIMEOUT);
  }
}

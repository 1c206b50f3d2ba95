package dev.keelson.agent.server;

import dev.keelson.orchestrator.types.core.v1.ContainerState;
import dev.keelson.serving.metrics.Family;
import dev.keelson.serving.metrics.Family.Kind;
import dev.keelson.serving.metrics.Registry;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Serves {@code /metrics}: the metrics of the agent itself, under kubelet's names. */
final class NodeMetrics {
  private static final List<String> STATES =
      List.of(ContainerState.RUNNING_FIELD, ContainerState.WAITING_FIELD, ContainerState.TERMINATED_FIELD);

  private final NodePods nodePods;
  private final List<Family> own;
  private final Supplier<List<Family>> others;

  NodeMetrics(String nodeName, NodePods nodePods, Supplier<List<Family>> others) {
    this.others = others;
    this.nodePods = nodePods;
    var families = new ArrayList<Family>();
    families.add(Family.info("kubelet_node_name", "The node's name. The count is always 1.", "node", () -> nodeName));
    families.add(Family.gauge("kubelet_running_pods", "Number of pods that have a running pod sandbox",
        () -> PodLists.running(nodePods.pods()).size()));
    families.add(Family.labelled("kubelet_running_containers", Kind.GAUGE, "Number of containers by their state",
        this::containers));
    this.own = List.copyOf(families);
  }

  private Map<Map<String, String>, Double> containers() {
    var counts = new LinkedHashMap<Map<String, String>, Double>();
    for (var pod : nodePods.pods()) {
      for (var status : pod.status().containerStatuses()) {
        STATES.stream().filter(status.state().json()::has)
            .forEach(state -> counts.merge(Map.of("container_state", state), 1.0, Double::sum));
      }
    }
    return counts;
  }

  byte[] render() {
    return new Registry(Stream.concat(own.stream(), others.get().stream()).toList()).render();
  }
}

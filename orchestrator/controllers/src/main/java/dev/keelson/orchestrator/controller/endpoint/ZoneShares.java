package dev.keelson.orchestrator.controller.endpoint;

import dev.keelson.orchestrator.types.core.v1.Node;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The share of the cluster's CPUs in each zone. Clients are assumed to be distributed in the same way. */
final class ZoneShares {
  private static final List<String> CONTROL_PLANE =
      List.of("node-role.kubernetes.io/control-plane", "node-role.kubernetes.io/master");

  private ZoneShares() {}

  /** Returns shares that sum to 1; empty if a node lacks a zone or allocatable CPU, or if there is only one zone. */
  static SortedMap<String, Double> of(Collection<Node> nodes) {
    var processors = new TreeMap<String, Double>();
    for (var node : nodes) {
      if (isCounted(node)) {
        processors.merge(SliceEndpoints.zone(node), (double) milliCpu(node), Double::sum);
        if (SliceEndpoints.zone(node).isEmpty() || milliCpu(node) == 0) {
          return new TreeMap<>();
        }
      }
    }
    double all = processors.values().stream().mapToDouble(Double::doubleValue).sum();
    processors.replaceAll((_, own) -> own / all);
    return processors.size() < 2 ? new TreeMap<>() : processors;
  }

  /** The parts of a node that matter for its zone's share. */
  static List<Object> relevantFields(Node node) {
    return isCounted(node) ? List.of(SliceEndpoints.zone(node), milliCpu(node)) : List.of();
  }

  /** Kubernetes leaves out all control plane nodes. Those of Keelson run pods, unless they are tainted. */
  private static boolean isCounted(Node node) {
    return node.status().isTrue("Ready")
        && (CONTROL_PLANE.stream().noneMatch(node.metadata().labels()::containsKey)
            || node.spec().taints().isEmpty());
  }

  private static long milliCpu(Node node) {
    return node.status().allocatable().getOrZero("cpu").milliValue();
  }
}

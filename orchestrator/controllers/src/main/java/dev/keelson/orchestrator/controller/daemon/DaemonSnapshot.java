package dev.keelson.orchestrator.controller.daemon;

import dev.keelson.orchestrator.types.apps.v1.DaemonSet;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The input of a reconciliation: the nodes and their pods.
 *
 * @param nodes the suitability of each node, by name
 * @param pods the pods by node name; the node need not exist, and the name is empty for pods without a node
 * @param hash the hash of the revision that pods should have
 */
record DaemonSnapshot(
    DaemonSet set, Map<String, Suitability> nodes, Map<String, List<DaemonPod>> pods, String hash, Instant now) {
  DaemonSnapshot {
    nodes = new TreeMap<>(nodes);
    pods = new TreeMap<>(pods);
  }

  static DaemonSnapshot of(DaemonSet set, List<Node> nodes, List<DaemonPod> pods, String hash, Instant now) {
    var suitabilities = new TreeMap<String, Suitability>();
    nodes.forEach(node -> suitabilities.put(node.name(), Suitability.of(set, node)));
    var byNode = new TreeMap<String, List<DaemonPod>>();
    pods.stream().sorted(DaemonPod.OLDEST_FIRST)
        .forEach(pod -> byNode.computeIfAbsent(pod.node(), _ -> new ArrayList<>()).add(pod));
    return new DaemonSnapshot(set, suitabilities, byNode, hash, now);
  }

  /** Returns the node's pods, oldest first. */
  List<DaemonPod> podsOn(String node) {
    return pods.getOrDefault(node, List.of());
  }

  boolean isAvailable(DaemonPod pod) {
    return pod.isAvailable(set.spec().minReadySeconds(), now);
  }

  /** Returns the number of nodes that should run a pod. */
  int desired() {
    return (int) nodes.values().stream().filter(Suitability::shouldRun).count();
  }
}

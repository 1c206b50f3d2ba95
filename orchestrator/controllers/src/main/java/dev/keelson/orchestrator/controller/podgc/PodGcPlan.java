package dev.keelson.orchestrator.controller.podgc;

import dev.keelson.orchestrator.pod.PodPhases;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** Chooses the pods to delete, as Kubernetes' pod garbage collector does. */
final class PodGcPlan {
  private static final String OUT_OF_SERVICE = "node.kubernetes.io/out-of-service";

  private PodGcPlan() {}

  /** Returns the oldest terminated pods in excess of {@code endedMax}. */
  static List<Pod> excessTerminated(Collection<Pod> pods, int endedMax) {
    var terminated = pods.stream().filter(pod -> PodPhases.isTerminal(pod) && !pod.isDeleting())
        .sorted(Comparator.comparing((Pod pod) -> pod.metadata().creationTimestampText())
            .thenComparing(Pod::name))
        .toList();
    return terminated.subList(0, Math.max(0, terminated.size() - endedMax));
  }

  static List<Pod> orphaned(Collection<Pod> pods, Set<String> deletedNodes) {
    return pods.stream().filter(pod -> deletedNodes.contains(pod.spec().nodeName())).toList();
  }

  /** Returns the terminating pods that were never scheduled. */
  static List<Pod> unscheduled(Collection<Pod> pods) {
    return pods.stream().filter(pod -> pod.isDeleting() && pod.spec().nodeName().isEmpty()).toList();
  }

  /** Returns the terminating pods on nodes that an operator has tainted as out of service. */
  static List<Pod> outOfService(Collection<Pod> pods, Collection<Node> nodes) {
    var down = nodes.stream().filter(PodGcPlan::isOutOfService).map(Node::name).toList();
    return down.isEmpty() ? List.of()
        : pods.stream().filter(pod -> pod.isDeleting() && down.contains(pod.spec().nodeName())).toList();
  }

  static boolean isOutOfService(Node node) {
    return !node.status().isTrue("Ready") && node.spec().taints().stream()
        .anyMatch(taint -> taint.key().equals(OUT_OF_SERVICE));
  }
}

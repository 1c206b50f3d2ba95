package dev.keelson.orchestrator.controller.node;

import dev.keelson.orchestrator.fencing.FencedNodes;
import dev.keelson.orchestrator.fencing.Fencing;
import dev.keelson.orchestrator.pod.PodPhases;
import dev.keelson.orchestrator.pod.Taints;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodPhase;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Chooses the pods and volumes that a node loses when its fencing lease is revoked. */
final class FencingPlan {
  private FencingPlan() {}

  static boolean shouldDelete(Pod pod) {
    if (!isStopped(pod)) {
      return false;
    }
    if (pod.isDeleting()) {
      return !PodPhases.isTerminal(pod) || !PodPhases.isForceDeleted(pod);
    }
    return !PodPhases.isTerminal(pod) && Fencing.isReplaceable(pod)
        && (Fencing.isClaimed(pod) || avoidsFencedNodes(pod));
  }

  /**
   * The volumes that may be detached although the node has not unmounted them.
   *
   * @param before the result of the previous pass, whose pods may be gone
   */
  static Set<String> volumes(Set<String> before, List<Pod> pods, Function<Pod, Stream<String>> volumesOf) {
    var volumes = new HashSet<>(before);
    pods.stream().filter(FencingPlan::shouldDelete).flatMap(volumesOf).forEach(volumes::add);
    pods.stream().filter(pod -> !isStopped(pod) && !PodPhases.isTerminal(pod)).flatMap(volumesOf)
        .forEach(volumes::remove);
    return volumes;
  }

  /** Whether fencing stops the pod. If it runs unclaimed, its agent did not enforce fencing. */
  private static boolean isStopped(Pod pod) {
    return Fencing.isRequested(pod) && (Fencing.isClaimed(pod) || pod.status().phase() == PodPhase.PENDING);
  }

  /** Whether a replacement avoids the fenced node. If not, each could be bound to it, and be deleted in turn. */
  private static boolean avoidsFencedNodes(Pod pod) {
    return pod.status().isTrue("PodScheduled")
        && pod.spec().tolerations().stream().noneMatch(each -> Taints.tolerates(each, FencedNodes.taint()));
  }
}

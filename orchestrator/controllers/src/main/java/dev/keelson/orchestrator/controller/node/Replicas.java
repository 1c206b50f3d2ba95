package dev.keelson.orchestrator.controller.node;

import dev.keelson.orchestrator.controller.pods.Pods;
import dev.keelson.orchestrator.controller.pods.SurgePods;
import dev.keelson.orchestrator.pod.PodPhases;
import dev.keelson.orchestrator.types.apps.v1.Deployment;
import dev.keelson.orchestrator.types.apps.v1.ReplicaSet;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.math.RoundingMode;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A ReplicaSet as the {@link RebalancePlan} sees it.
 *
 * @param pods all pods that the set controls
 * @param hasRival whether another revision of its Deployment has or wants pods
 */
record Replicas(ReplicaSet set, List<Pod> pods, Optional<Deployment> deployment, boolean hasRival) {
  /** Set to {@code "false"} on a Deployment, ReplicaSet or pod, this annotation disables rebalancing. */
  static final String ANNOTATION = "keelson.dev/rebalance";

  /** The active pods, without surge pods. */
  List<Pod> counted() {
    return pods.stream().filter(pod -> Pods.isActive(pod) && SurgePods.replaced(pod, pods).isEmpty()).toList();
  }

  /** Whether it must not have a surge pod: that would take a place that a rollout or a missing replica needs. */
  boolean forbidsSurge() {
    return hasRival || set.isDeleting() || set.status().isTrue("ReplicaFailure")
        || set.annotation(ANNOTATION).equals("false") || deployment.filter(Replicas::forbidsSurge).isPresent();
  }

  private static boolean forbidsSurge(Deployment deployment) {
    var spec = deployment.spec();
    return deployment.annotation(ANNOTATION).equals("false") || spec.paused() || spec.strategy().rollingUpdate()
        .maxSurge().filter(surge -> surge.scaled(spec.replicas().orElse(1), RoundingMode.UP) == 0).isPresent();
  }

  /** Whether all replicas are available, and nothing is being scaled or rolled out. */
  boolean isSteady(Instant now) {
    var counted = counted();
    return counted.size() == set.spec().replicas().orElse(1)
        && counted.stream().allMatch(pod -> isAvailable(pod, now))
        && deployment.stream().allMatch(owner -> owner.status().observedGeneration() == owner.metadata().generation()
            && owner.spec().replicas().orElse(1) == counted.size());
  }

  boolean isAvailable(Pod pod, Instant now) {
    return Pods.isAvailable(pod, set.spec().minReadySeconds(), now);
  }

  /** Whether a pod is within its grace period. One on a dead node may stay for much longer. */
  boolean isStopping(Instant now) {
    return pods.stream().anyMatch(pod -> !PodPhases.isTerminal(pod)
        && pod.metadata().deletionTimestamp().filter(end -> now.isBefore(end.plusSeconds(5))).isPresent());
  }
}

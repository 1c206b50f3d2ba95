package dev.keelson.orchestrator.controller.autoscale;

import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodPhase;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Groups the pods by whether their usage is meaningful (kubernetes' groupPods).
 *
 * @param ready pods with a representative measurement
 * @param unready pods that are starting, which takes more CPU than usual
 * @param missing pods without a measurement
 */
record PodGroups(List<Pod> ready, List<Pod> unready, List<Pod> missing) {
  /** kube-controller-manager's --horizontal-pod-autoscaler-cpu-initialization-period. */
  private static final Duration CPU_INITIALIZATION_PERIOD = Duration.ofMinutes(5);

  /** kube-controller-manager's --horizontal-pod-autoscaler-initial-readiness-delay. */
  private static final Duration INITIAL_READINESS_DELAY = Duration.ofSeconds(30);

  static PodGroups of(List<Pod> pods, Map<String, UsageSample> measured, String resource, Instant now) {
    var groups = new PodGroups(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    for (var pod : pods) {
      if (pod.isDeleting() || pod.status().phase() == PodPhase.FAILED) {
        continue;
      }
      var usage = measured.get(pod.name());
      if (pod.status().phase() == PodPhase.PENDING) {
        groups.unready().add(pod);
      } else if (usage == null) {
        groups.missing().add(pod);
      } else if (resource.equals("cpu") && isStarting(pod, usage, now)) {
        groups.unready().add(pod);
      } else {
        groups.ready().add(pod);
      }
    }
    return groups;
  }

  private static boolean isStarting(Pod pod, UsageSample usage, Instant now) {
    var condition = pod.status().condition("Ready");
    var started = pod.status().startTime();
    if (condition.isEmpty() || started.isEmpty()) {
      return true;
    }
    boolean unready = condition.get().isFalse();
    var changed = condition.get().lastTransitionTime().orElse(Instant.EPOCH);
    return started.get().plus(CPU_INITIALIZATION_PERIOD).isAfter(now)
        ? unready || usage.at().isBefore(changed.plus(usage.window()))
        : unready && started.get().plus(INITIAL_READINESS_DELAY).isAfter(changed);
  }
}

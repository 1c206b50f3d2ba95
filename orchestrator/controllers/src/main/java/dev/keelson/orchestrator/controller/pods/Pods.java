package dev.keelson.orchestrator.controller.pods;

import dev.keelson.orchestrator.pod.Containers;
import dev.keelson.orchestrator.pod.PodPhases;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodCondition;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;

/** Reads the state of a pod (kubernetes' podutil). */
public final class Pods {
  private Pods() {}

  /** Whether the pod counts as a replica: it has not terminated, and is not being deleted. */
  public static boolean isActive(Pod pod) {
    return !PodPhases.isTerminal(pod) && !pod.isDeleting();
  }

  public static boolean isReady(Pod pod) {
    return pod.status().isTrue("Ready");
  }

  /** Returns when the pod became ready; empty if it is not ready, or the time is unknown. */
  public static Optional<Instant> readySince(Pod pod) {
    return pod.status().condition("Ready").filter(PodCondition::isTrue).flatMap(PodCondition::lastTransitionTime);
  }

  public static boolean isAvailable(Pod pod, long minReadySeconds, Instant now) {
    return isReady(pod) && (minReadySeconds == 0
        || readySince(pod).map(since -> !since.plusSeconds(minReadySeconds).isAfter(now)).orElse(false));
  }

  /** Returns the time until a ready pod becomes available; empty if it is available or not ready. */
  public static Optional<Duration> untilAvailable(Pod pod, long minReadySeconds, Instant now) {
    if (minReadySeconds == 0) {
      return Optional.empty();
    }
    return readySince(pod)
        .map(since -> Duration.between(now, since.plusSeconds(minReadySeconds)))
        .filter(Duration::isPositive);
  }

  /** Returns the highest restart count among the containers. */
  public static long restarts(Pod pod) {
    long most = 0;
    for (var container : pod.status().containerStatuses()) {
      most = Math.max(most, container.restartCount());
    }
    return most;
  }

  /** Returns the highest restart count among the sidecars. */
  public static long sidecarRestarts(Pod pod) {
    var sidecars = new HashSet<String>();
    for (var container : pod.spec().initContainers()) {
      if (Containers.isSidecar(container)) {
        sidecars.add(container.name());
      }
    }
    long most = 0;
    for (var container : pod.status().initContainerStatuses()) {
      if (sidecars.contains(container.name())) {
        most = Math.max(most, container.restartCount());
      }
    }
    return most;
  }
}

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

  /** Whether it counts for its owner: neither ended nor going away. */
  public static boolean isActive(Pod pod) {
    return !PodPhases.isEnded(pod) && !pod.isDeleting();
  }

  public static boolean isReady(Pod pod) {
    return pod.status().isTrue("Ready");
  }

  /** Since when it is ready; empty if it is not, or if that is unknown. */
  public static Optional<Instant> readySince(Pod pod) {
    return pod.status().condition("Ready").filter(PodCondition::isTrue).flatMap(PodCondition::lastTransitionTime);
  }

  /** Whether it has been ready for long enough to be relied upon. */
  public static boolean isAvailable(Pod pod, long minReadySeconds, Instant now) {
    return isReady(pod) && (minReadySeconds == 0
        || readySince(pod).map(since -> !since.plusSeconds(minReadySeconds).isAfter(now)).orElse(false));
  }

  /** How long until a ready pod is available, if it stays so; empty when it is available already or not ready. */
  public static Optional<Duration> untilAvailable(Pod pod, long minReadySeconds, Instant now) {
    if (minReadySeconds == 0) {
      return Optional.empty();
    }
    return readySince(pod)
        .map(since -> Duration.between(now, since.plusSeconds(minReadySeconds)))
        .filter(Duration::isPositive);
  }

  /** Restarts of the container that was restarted most often. */
  public static long restarts(Pod pod) {
    long most = 0;
    for (var container : pod.status().containerStatuses()) {
      most = Math.max(most, container.restartCount());
    }
    return most;
  }

  /** Restarts of the sidecar that was restarted most often: those containers of the beginning that stay. */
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

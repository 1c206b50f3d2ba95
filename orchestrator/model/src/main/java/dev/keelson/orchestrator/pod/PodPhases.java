package dev.keelson.orchestrator.pod;

import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodPhase;

/** Interprets {@code status.phase} of a pod. */
public final class PodPhases {
  private PodPhases() {}

  /** Whether the pod is in a terminal phase, and so holds no resources. */
  public static boolean isTerminal(Pod pod) {
    var phase = pod.status().phase();
    return phase == PodPhase.SUCCEEDED || phase == PodPhase.FAILED;
  }

  /** Whether it was deleted without a grace period, so that only a finalizer keeps it. */
  public static boolean isForceDeleted(Pod pod) {
    return pod.isDeleting() && pod.metadata().deletionGracePeriodSeconds().orElse(0) == 0;
  }
}

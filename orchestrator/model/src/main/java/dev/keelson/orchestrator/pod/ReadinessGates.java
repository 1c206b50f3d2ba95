package dev.keelson.orchestrator.pod;

import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodReadinessGate;
import java.util.List;

/** Reads the readiness gates of a pod. */
public final class ReadinessGates {
  private ReadinessGates() {}

  /** Returns the types of the gates whose conditions are not true. */
  public static List<String> unmet(Pod pod) {
    return pod.spec().readinessGates().stream().map(PodReadinessGate::conditionType)
        .filter(type -> !pod.status().isTrue(type)).toList();
  }
}

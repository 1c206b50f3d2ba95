package dev.keelson.agent.admission;

import dev.keelson.orchestrator.types.core.v1.Pod;

/** The priority of a pod. Critical pods are admitted under node pressure, and never evicted. */
public final class PodPriority {
  /** The priority of system-cluster-critical. User-defined priority classes must be lower. */
  private static final int CRITICAL_MIN = 2_000_000_000;

  private static final String SOURCE = "kubernetes.io/config.source";

  private PodPriority() {}

  /** Whether the pod is static or has a system priority class. */
  public static boolean isCritical(Pod pod) {
    var source = pod.metadata().annotations().getOrDefault(SOURCE, "api");
    return !source.equals("api") || priority(pod) >= CRITICAL_MIN;
  }

  public static int priority(Pod pod) {
    return pod.spec().priority().orElse(0);
  }
}

package dev.keelson.agent.admission;

import com.fasterxml.jackson.databind.JsonNode;

/** The priority of a pod. Critical pods are admitted under node pressure, and never evicted. */
public final class PodPriority {
  /** The priority of system-cluster-critical. User-defined priority classes must be lower. */
  private static final int CRITICAL_MIN = 2_000_000_000;

  private static final String SOURCE = "kubernetes.io/config.source";

  private PodPriority() {}

  /** Static pods, and pods of the system priority classes. */
  public static boolean isCritical(JsonNode pod) {
    var source = pod.path("metadata").path("annotations").path(SOURCE).asText("api");
    return !source.equals("api") || priority(pod) >= CRITICAL_MIN;
  }

  public static int priority(JsonNode pod) {
    return pod.path("spec").path("priority").asInt(0);
  }
}

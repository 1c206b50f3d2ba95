package dev.keelson.orchestrator.pod;

import com.fasterxml.jackson.databind.JsonNode;

/** Reads {@code status.phase} of a pod. */
public final class PodPhase {
  private PodPhase() {}

  /** Empty when it has none. */
  public static String of(JsonNode pod) {
    return pod.path("status").path("phase").asText("");
  }

  /** Whether it will never run again, and has given back all that it took. */
  public static boolean isEnded(JsonNode pod) {
    var phase = of(pod);
    return phase.equals("Succeeded") || phase.equals("Failed");
  }
}

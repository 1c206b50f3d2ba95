package dev.keelson.orchestrator.live;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.controller.pods.Pods;
import dev.keelson.orchestrator.pod.PodPhases;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.Optional;

/** The state of objects that tests hold as trees. */
public final class States {
  private States() {}

  public static Optional<JsonNode> condition(JsonNode object, String type) {
    return object.at("/status/conditions").valueStream().filter(each -> each.path("type").asText().equals(type))
        .findFirst();
  }

  public static boolean isTrue(JsonNode object, String type) {
    return condition(object, type).filter(each -> each.path("status").asText().equals("True")).isPresent();
  }

  public static boolean isReady(JsonNode pod) {
    return isTrue(pod, "Ready");
  }

  public static boolean isActive(JsonNode pod) {
    return Pods.isActive(Pod.of(pod));
  }

  public static boolean isEnded(JsonNode pod) {
    return PodPhases.isTerminal(Pod.of(pod));
  }
}

package dev.keelson.agent.pod.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.pod.status.ResizeStatus;
import dev.keelson.orchestrator.value.Trees;
import java.util.List;
import java.util.stream.Stream;

/**
 * Checks whether a status already contains everything that a new one says. Additional fields and conditions are
 * ignored, except the conditions of a resize.
 */
final class Coverage {
  private Coverage() {}

  static boolean covers(JsonNode known, ObjectNode status) {
    return status.propertyStream().allMatch(field -> field.getKey().equals("conditions")
        ? field.getValue().valueStream().allMatch(each -> hasCondition(known.path("conditions"), each))
        : Trees.same(known.path(field.getKey()), field.getValue()))
        && resizeConditions(status).containsAll(resizeConditions(known));
  }

  static List<String> resizeConditions(JsonNode status) {
    return status.path("conditions").valueStream().map(each -> each.path("type").asText())
        .filter(ResizeStatus.CONDITIONS::contains).toList();
  }

  /** Whether both say the same about each container's restarts, readiness and state. Details are not compared. */
  static boolean agreeOnContainers(JsonNode one, JsonNode other) {
    return containers(one).equals(containers(other));
  }

  private record Container(int restarts, boolean ready, boolean running, boolean terminated) {}

  private static List<Container> containers(JsonNode status) {
    return Stream.of("initContainerStatuses", "containerStatuses", "ephemeralContainerStatuses")
        .flatMap(field -> status.path(field).valueStream())
        .map(each -> new Container(each.path("restartCount").asInt(), each.path("ready").asBoolean(),
            each.path("state").has("running"), each.path("state").has("terminated")))
        .toList();
  }

  /** Times may differ in a null that the API leaves out. */
  private static boolean hasCondition(JsonNode known, JsonNode condition) {
    return known.valueStream().anyMatch(each -> Trees.same(each.path("type"), condition.path("type"))
        && Trees.same(each.path("status"), condition.path("status"))
        && each.path("observedGeneration").asLong() == condition.path("observedGeneration").asLong()
        && each.path("reason").asText("").equals(condition.path("reason").asText(""))
        && each.path("message").asText("").equals(condition.path("message").asText("")));
  }
}

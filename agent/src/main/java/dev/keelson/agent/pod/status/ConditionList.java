package dev.keelson.agent.pod.status;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.pod.resize.PodResize;
import dev.keelson.orchestrator.value.Times;
import java.time.Instant;

/**
 * Appends conditions to those of a pod's status.
 *
 * @param before the status that was reported before: a condition keeps its time while its status is the same
 */
record ConditionList(ArrayNode conditions, JsonNode before, Instant now) {
  static JsonNode find(JsonNode status, String type) {
    return status.path("conditions").valueStream().filter(each -> each.path("type").asText().equals(type)).findFirst()
        .orElseGet(JsonNodeFactory.instance::missingNode);
  }

  /** @param generation of the pod; 0 if its server counts none */
  void add(String type, boolean holds, String reason, String message, long generation) {
    var status = holds ? "True" : "False";
    var old = find(before, type);
    var since = old.path("status").asText().equals(status) ? old.path("lastTransitionTime").asText() : "";
    var condition = conditions.addObject().put("type", type).put("status", status).putNull("lastProbeTime")
        .put("lastTransitionTime", since.isEmpty() ? Times.seconds(now) : since);
    if (generation > 0) {
      condition.put("observedGeneration", generation);
    }
    text(condition, "reason", reason, old);
    text(condition, "message", message, old);
  }

  /**
   * What is left out of a patch stays as it was, so what held before is taken back. The API may still have a condition
   * of a resize whose removal was superseded by this report.
   */
  private static void text(ObjectNode condition, String field, String text, JsonNode old) {
    if (!text.isEmpty()) {
      condition.put(field, text);
    } else if (old.has(field) || condition.path("type").asText().equals(PodResize.IN_PROGRESS)) {
      condition.putNull(field);
    }
  }
}

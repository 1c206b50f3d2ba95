package dev.keelson.acceptance.differential.kube;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Comparator;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Hides what differs from run to run: ids, times, and what the server allocates or generates at random. */
final class Masks {
  /** The generator's own times are before 2024, and its own UIDs are words. */
  private static final Pattern TIME =
      Pattern.compile("20(2[4-9]|[3-9]\\d)-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(\\.\\d+)?Z");
  private static final Map<Pattern, String> RANDOM = Map.of(
      TIME, "TIME",
      Pattern.compile("[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}"), "UID",
      Pattern.compile("10\\.96\\.\\d+\\.\\d+"), "CLUSTER-IP",
      Pattern.compile("(?<=odePort\":)3[0-2]\\d{3}\\b"), "30000",
      Pattern.compile("(?<=Invalid value: )3[0-2]\\d{3}\\b"), "30000",
      Pattern.compile("(?<=kube-api-access-|generated-)[a-z0-9]{5}\\b"), "RANDOM",
      Pattern.compile("eyJ[\\w-]+\\.[\\w-]+\\.[\\w-]+"), "TOKEN");

  private Masks() {}

  /** @param version the object's resourceVersion before the request: whether it changes is compared */
  static Answer apply(Answer answer, String version) {
    var text = answer.body().toString();
    for (var mask : RANDOM.entrySet()) {
      text = mask.getKey().matcher(text).replaceAll(mask.getValue());
    }
    var body = Json.parse(text);
    if (body.path("metadata") instanceof ObjectNode metadata) {
      if (metadata.has("resourceVersion")) {
        metadata.put("resourceVersion", metadata.path("resourceVersion").asText().equals(version) ? "SAME" : "NEW");
      }
      // They are ordered by their times.
      sort(metadata.path("managedFields"),
          entry -> entry.path("manager").asText() + entry.path("operation") + entry.path("subresource"));
    }
    // Kubernetes lists a user's rules in the order of a Go map.
    sort(body.at("/status/resourceRules"), JsonNode::toString);
    sort(body.at("/status/nonResourceRules"), JsonNode::toString);
    return answer.with(body);
  }

  private static void sort(JsonNode list, Function<JsonNode, String> key) {
    if (list instanceof ArrayNode items) {
      var sorted = items.valueStream().sorted(Comparator.comparing(key)).toList();
      items.removeAll().addAll(sorted);
    }
  }
}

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
      Pattern.compile("2(02[4-9]|0[3-9]\\d|1\\d\\d)-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(\\.\\d+)?Z");
  private static final Map<Pattern, String> RANDOM = Map.of(
      TIME, "TIME",
      Pattern.compile("[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}"), "UID",
      Pattern.compile("10\\.96\\.\\d+\\.\\d+"), "CLUSTER-IP",
      Pattern.compile("(?<=odePort\"?:)3[0-2]\\d{3}\\b"), "30000",
      Pattern.compile("(?<=Invalid value: )3[0-2]\\d{3}\\b"), "30000",
      Pattern.compile("(?<=kube-api-access-)[a-z0-9]{5}\\b"), "RANDOM",
      Pattern.compile("(?<=ResourceVersion in record \\()\\d+"), "VERSION",
      Pattern.compile("(?<=ResourceVersion in object meta: )\\d+"), "VERSION",
      Pattern.compile("eyJ[\\w-]+\\.[\\w-]+\\.[\\w-]+"), "TOKEN");

  private static final int PREFIX_LENGTH_MAX = 58;

  private Masks() {}

  /** Can be repeated, so that a new mask needs no new recording. */
  static Answer apply(Answer answer, Request request) {
    var text = answer.body().toString();
    var prefix = request.body().at("/metadata/generateName").asText();
    if (!prefix.isEmpty()) {
      var kept = prefix.substring(0, Math.min(prefix.length(), PREFIX_LENGTH_MAX));
      text = text.replaceAll("(\"" + Pattern.quote(kept) + ")[b-df-hj-np-tv-xz24-9]{5}\\b", "$1RANDOM");
    }
    for (var mask : RANDOM.entrySet()) {
      text = mask.getKey().matcher(text).replaceAll(mask.getValue());
    }
    var body = Json.parse(text);
    // The server stamps its conditions, so whether a write changes it depends on the second in which it arrives.
    if (body.path("kind").asText().equals("CertificateSigningRequest")) {
      ((ObjectNode) body.path("metadata")).remove("resourceVersion");
    }
    // They are ordered by their times.
    sort(body.at("/metadata/managedFields"),
        entry -> entry.path("manager").asText() + entry.path("operation") + entry.path("subresource"));
    // Kubernetes lists conflicts and a user's rules in the order of a Go map.
    if (answer.code() == 409) {
      sort(body.at("/details/causes"), JsonNode::toString);
    }
    sort(body.at("/status/resourceRules"), JsonNode::toString);
    sort(body.at("/status/nonResourceRules"), JsonNode::toString);
    return answer.with(body);
  }

  /** Keeps of the resourceVersion only whether it differs from the one before the request. */
  static Answer version(Answer answer, String before) {
    JsonNode body = answer.body().deepCopy();
    if (body.path("metadata") instanceof ObjectNode metadata && metadata.has("resourceVersion")) {
      metadata.put("resourceVersion", metadata.path("resourceVersion").asText().equals(before) ? "SAME" : "NEW");
    }
    return answer.with(body);
  }

  private static void sort(JsonNode list, Function<JsonNode, String> key) {
    if (list instanceof ArrayNode items) {
      var sorted = items.valueStream().sorted(Comparator.comparing(key)).toList();
      items.removeAll().addAll(sorted);
    }
  }
}

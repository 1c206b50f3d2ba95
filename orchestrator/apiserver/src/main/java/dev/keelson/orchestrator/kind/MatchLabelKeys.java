package dev.keelson.orchestrator.kind;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.release.Feature;
import dev.keelson.orchestrator.release.Release;
import java.util.List;

/**
 * Adds a new pod's values for the {@code matchLabelKeys} and {@code mismatchLabelKeys} of its affinity terms to their
 * selectors. Before 1.34 the keys of topology spread constraints are left to the scheduler.
 */
final class MatchLabelKeys {
  private MatchLabelKeys() {}

  static void merge(ObjectNode pod, Release release) {
    var labels = pod.path("metadata").path("labels");
    for (var kind : List.of("podAffinity", "podAntiAffinity")) {
      var affinity = pod.path("spec").path("affinity").path(kind);
      affinity.path("requiredDuringSchedulingIgnoredDuringExecution").forEach(term -> merge(term, labels));
      affinity.path("preferredDuringSchedulingIgnoredDuringExecution")
          .forEach(weighted -> merge(weighted.path("podAffinityTerm"), labels));
    }
    if (release.has(Feature.SPREAD_SELECTOR_MERGE)) {
      pod.path("spec").path("topologySpreadConstraints").forEach(constraint -> merge(constraint, labels));
    }
  }

  private static void merge(JsonNode term, JsonNode labels) {
    if (term.path("labelSelector") instanceof ObjectNode selector) {
      require(selector, term.path("matchLabelKeys"), "In", labels);
      require(selector, term.path("mismatchLabelKeys"), "NotIn", labels);
    }
  }

  private static void require(ObjectNode selector, JsonNode keys, String operator, JsonNode labels) {
    keys.valueStream().map(JsonNode::asText).filter(labels::has).forEach(key ->
        selector.withArrayProperty("matchExpressions").addObject().put("key", key).put("operator", operator)
            .putArray("values").add(labels.path(key)));
  }
}

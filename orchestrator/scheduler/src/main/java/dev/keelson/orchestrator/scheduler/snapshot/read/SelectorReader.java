package dev.keelson.orchestrator.scheduler.snapshot.read;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.selector.Operator;
import dev.keelson.orchestrator.selector.Requirement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Reads selectors of pods from valid JSON. */
final class SelectorReader {
  private SelectorReader() {}

  static List<String> values(JsonNode array) {
    var values = new ArrayList<String>();
    array.forEach(value -> values.add(value.asText()));
    return List.copyOf(values);
  }

  /**
   * The {@code labelSelector} of a term or constraint, with what its matchLabelKeys add: the pod's own values of those
   * labels, wanted or not (KEP-3243, KEP-3633). Where the API server has added a key, the value at the pod's creation
   * stays, whatever its label is now.
   */
  static Optional<LabelSelector> pods(JsonNode term, Map<String, String> ownLabels) {
    if (!term.path("labelSelector").isObject()) {
      return Optional.empty();
    }
    var requirements = new ArrayList<>(LabelSelector.of(term.path("labelSelector")).requirements());
    add(requirements, term, "matchLabelKeys", Operator.IN, ownLabels);
    add(requirements, term, "mismatchLabelKeys", Operator.NOT_IN, ownLabels);
    return Optional.of(new LabelSelector(requirements));
  }

  private static void add(
      List<Requirement> to, JsonNode term, String field, Operator operator, Map<String, String> ownLabels) {
    var keys = term.path(field);
    if (keys.isEmpty()) {
      return;
    }
    var merged = term.path("labelSelector").path("matchExpressions").valueStream()
        .filter(each -> each.path("operator").asText().equals(operator == Operator.IN ? "In" : "NotIn"))
        .map(each -> each.path("key").asText()).collect(Collectors.toSet());
    for (var key : values(keys)) {
      var value = ownLabels.get(key);
      if (value != null && !merged.contains(key)) {
        to.add(new Requirement(key, operator, List.of(value)));
      }
    }
  }
}

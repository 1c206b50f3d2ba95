package dev.keelson.orchestrator.scheduler.snapshot.read;

import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.selector.Operator;
import dev.keelson.orchestrator.selector.Requirement;
import dev.keelson.orchestrator.types.core.v1.PodAffinityTerm;
import dev.keelson.orchestrator.types.core.v1.TopologySpreadConstraint;
import dev.keelson.orchestrator.types.meta.v1.LabelSelectorRequirement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Reads the {@code labelSelector} of a term or constraint, and adds the pod's own values for matchLabelKeys and
 * mismatchLabelKeys (KEP-3243, KEP-3633). If the API server has already merged a key, the value from the pod's creation
 * is kept, even if the label has changed.
 */
record SelectorReader(Map<String, String> ownLabels) {
  Optional<LabelSelector> of(PodAffinityTerm term) {
    return term.labelSelector().toOptional().map(selector -> {
      var requirements = new ArrayList<>(LabelSelector.of(selector).requirements());
      add(requirements, selector.matchExpressions(), term.matchLabelKeys(), Operator.IN);
      add(requirements, selector.matchExpressions(), term.mismatchLabelKeys(), Operator.NOT_IN);
      return new LabelSelector(requirements);
    });
  }

  Optional<LabelSelector> of(TopologySpreadConstraint constraint) {
    return constraint.labelSelector().toOptional().map(selector -> {
      var requirements = new ArrayList<>(LabelSelector.of(selector).requirements());
      add(requirements, selector.matchExpressions(), constraint.matchLabelKeys(), Operator.IN);
      return new LabelSelector(requirements);
    });
  }

  private void add(List<Requirement> to, List<LabelSelectorRequirement> present, List<String> keys, Operator operator) {
    if (keys.isEmpty()) {
      return;
    }
    var merged = present.stream().filter(each -> each.operator().equals(operator == Operator.IN ? "In" : "NotIn"))
        .map(LabelSelectorRequirement::key).collect(Collectors.toSet());
    for (var key : keys) {
      var value = ownLabels.get(key);
      if (value != null && !merged.contains(key)) {
        to.add(new Requirement(key, operator, List.of(value)));
      }
    }
  }
}

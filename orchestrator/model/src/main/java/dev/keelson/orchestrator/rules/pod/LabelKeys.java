package dev.keelson.orchestrator.rules.pod;

import dev.keelson.orchestrator.release.Feature;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.ListField;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.core.v1.PodAffinityField;
import dev.keelson.orchestrator.rules.fields.core.v1.PodAffinityTermField;
import dev.keelson.orchestrator.rules.fields.core.v1.PodSpecField;
import dev.keelson.orchestrator.rules.fields.core.v1.TopologySpreadConstraintField;
import dev.keelson.orchestrator.rules.fields.meta.v1.LabelSelectorField;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Validates the {@code matchLabelKeys} and {@code mismatchLabelKeys} of a pod or of a template. */
final class LabelKeys {
  private static final String IN_BOTH = "exists in both matchLabelKeys and labelSelector";

  private LabelKeys() {}

  static void check(PodSpecField spec) {
    for (var affinity : List.of(spec.affinity().podAffinity(),
        PodAffinityField.of(spec.affinity().podAntiAffinity()))) {
      affinity.requiredDuringSchedulingIgnoredDuringExecution().forEach(LabelKeys::checkMerged);
      affinity.preferredDuringSchedulingIgnoredDuringExecution()
          .forEach(weighted -> checkMerged(weighted.podAffinityTerm()));
    }
    for (var constraint : spec.topologySpreadConstraints()) {
      if (!spec.enabled(Feature.SPREAD_SELECTOR_MERGE)) {
        checkUnmerged(constraint);
      } else if (!spec.legacyRules()) {
        checkMerged(PodAffinityTermField.of(constraint)); // like a term without mismatchLabelKeys
      } else {
        // A key that is listed twice is now in the selector twice.
        names(constraint.matchLabelKeys(), constraint.labelSelector());
      }
    }
  }

  /** The server has already added a pod's keys to the selector, so only a second occurrence there is an error. */
  private static void checkMerged(PodAffinityTermField term) {
    names(term.matchLabelKeys(), term.labelSelector());
    names(term.mismatchLabelKeys(), term.labelSelector());
    var keys = term.matchLabelKeys().items();
    if (keys.isEmpty()) {
      return;
    }
    var seen = new HashSet<>(term.labelSelector().matchLabels().keys());
    var repeated = new HashSet<String>();
    expressionKeys(term.labelSelector()).filter(key -> !seen.add(key)).forEach(repeated::add);
    var mismatched = term.mismatchLabelKeys().stream().map(FieldValue::text).collect(Collectors.toSet());
    var lastIndexes = new HashMap<String, Integer>();
    for (int i = 0; i < keys.size(); i++) {
      lastIndexes.put(keys.get(i).text(), i);
    }
    for (int i = 0; i < keys.size(); i++) {
      var key = keys.get(i);
      if (repeated.contains(key.text()) && lastIndexes.remove(key.text(), i)) {
        term.at(i).invalid(key.text(), IN_BOTH); // Kubernetes' path lacks the name of the list
      }
      if (mismatched.contains(key.text())) {
        key.invalid("exists in both matchLabelKeys and mismatchLabelKeys");
      }
    }
  }

  private static void checkUnmerged(TopologySpreadConstraintField constraint) {
    if (constraint.matchLabelKeys().blank()) {
      return;
    }
    names(constraint.matchLabelKeys(), constraint.labelSelector());
    var selected = new HashSet<>(constraint.labelSelector().matchLabels().keys());
    expressionKeys(constraint.labelSelector()).forEach(selected::add);
    constraint.matchLabelKeys().stream().filter(key -> selected.contains(key.text()))
        .forEach(key -> key.invalid(IN_BOTH));
  }

  private static void names(ListField<FieldValue> keys, LabelSelectorField selector) {
    if (!keys.blank() && !selector.present()) {
      keys.forbidden("must not be specified when labelSelector is not set");
      return;
    }
    keys.forEach(Values::qualifiedName);
  }

  private static Stream<String> expressionKeys(LabelSelectorField selector) {
    return selector.matchExpressions().stream().map(each -> each.key().text());
  }
}

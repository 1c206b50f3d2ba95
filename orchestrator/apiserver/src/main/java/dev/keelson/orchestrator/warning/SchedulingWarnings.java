package dev.keelson.orchestrator.warning;

import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.fields.core.v1.NodeSelectorTermField;
import dev.keelson.orchestrator.rules.fields.core.v1.PodAffinityField;
import dev.keelson.orchestrator.rules.fields.core.v1.PodSpecField;
import dev.keelson.orchestrator.rules.fields.meta.v1.LabelSelectorField;
import dev.keelson.orchestrator.value.Labels;
import java.util.List;
import java.util.Optional;

/** Warnings about deprecated node labels, and about selectors that match nothing. */
final class SchedulingWarnings {
  private SchedulingWarnings() {}

  private static Optional<String> deprecation(String label) {
    if (label.equals("node-role.kubernetes.io/master")) {
      return Optional.of("use \"node-role.kubernetes.io/control-plane\" instead");
    }
    int minor = label.equals("beta.kubernetes.io/arch") || label.equals("beta.kubernetes.io/os") ? 14 : 17;
    return Optional.ofNullable(Labels.SUCCESSORS.get(label))
        .map(successor -> "deprecated since v1." + minor + "; use \"" + successor + "\" instead");
  }

  static void checkNodeSelection(PodSpecField spec, WarningSink found) {
    for (var key : spec.nodeSelector().keys()) {
      deprecation(key).ifPresent(text -> found.add(spec.nodeSelector().key(key), text));
    }
    var affinity = spec.affinity().nodeAffinity();
    affinity.requiredDuringSchedulingIgnoredDuringExecution().nodeSelectorTerms()
        .forEach(term -> checkNodeTerm(term, found));
    affinity.preferredDuringSchedulingIgnoredDuringExecution()
        .forEach(weighted -> checkNodeTerm(weighted.preference(), found));
    for (var constraint : spec.topologySpreadConstraints()) {
      checkLabel(constraint.topologyKey(), found);
      checkSelector(constraint.labelSelector(), found);
    }
  }

  static void checkPodAffinity(PodSpecField spec, WarningSink found) {
    for (var terms : List.of(spec.affinity().podAffinity(), PodAffinityField.of(spec.affinity().podAntiAffinity()))) {
      terms.requiredDuringSchedulingIgnoredDuringExecution()
          .forEach(term -> checkSelector(term.labelSelector(), found));
      terms.preferredDuringSchedulingIgnoredDuringExecution()
          .forEach(weighted -> checkSelector(weighted.podAffinityTerm().labelSelector(), found));
    }
  }

  private static void checkNodeTerm(NodeSelectorTermField term, WarningSink found) {
    for (var expression : term.matchExpressions()) {
      checkLabel(expression.key(), found);
      for (var value : expression.values()) {
        Labels.valueErrors(value.text()).forEach(problem -> found.add(value, value.text() + " is invalid, " + problem));
      }
    }
  }

  private static void checkLabel(FieldValue key, WarningSink found) {
    deprecation(key.text()).ifPresent(text -> found.add(key, key.text() + " is " + text));
  }

  private static void checkSelector(LabelSelectorField selector, WarningSink found) {
    if (!selector.present()) {
      found.add(selector, "a null labelSelector results in matching no pod");
    }
  }
}

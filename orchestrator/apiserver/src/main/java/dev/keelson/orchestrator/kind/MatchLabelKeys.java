package dev.keelson.orchestrator.kind;

import dev.keelson.orchestrator.release.Feature;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodAffinity;
import dev.keelson.orchestrator.types.core.v1.PodAffinityTerm;
import dev.keelson.orchestrator.types.meta.v1.LabelSelector;
import dev.keelson.orchestrator.types.meta.v1.LabelSelectorRequirement;
import dev.keelson.orchestrator.view.MapView;
import java.util.List;

/**
 * Adds a new pod's values for the {@code matchLabelKeys} and {@code mismatchLabelKeys} of its affinity terms to their
 * selectors. Before 1.34 the keys of topology spread constraints are left to the scheduler.
 */
final class MatchLabelKeys {
  private MatchLabelKeys() {}

  static void merge(Pod pod, Release release) {
    var labels = pod.metadata().labels();
    var affinity = pod.spec().affinity();
    for (var terms : List.of(affinity.podAffinity(), PodAffinity.of(affinity.podAntiAffinity().json()))) {
      terms.requiredDuringSchedulingIgnoredDuringExecution().forEach(term -> merge(term, labels));
      terms.preferredDuringSchedulingIgnoredDuringExecution()
          .forEach(weighted -> merge(weighted.podAffinityTerm(), labels));
    }
    if (release.has(Feature.SPREAD_SELECTOR_MERGE)) {
      pod.spec().topologySpreadConstraints()
          .forEach(constraint -> require(constraint.labelSelector(), constraint.matchLabelKeys(), "In", labels));
    }
  }

  private static void merge(PodAffinityTerm term, MapView<String> labels) {
    require(term.labelSelector(), term.matchLabelKeys(), "In", labels);
    require(term.labelSelector(), term.mismatchLabelKeys(), "NotIn", labels);
  }

  private static void require(LabelSelector selector, List<String> keys, String operator, MapView<String> labels) {
    if (selector.isPresent()) {
      keys.forEach(key -> labels.find(key).ifPresent(value -> selector.editMatchExpressions()
          .add(LabelSelectorRequirement.empty().setKey(key).setOperator(operator).setValues(List.of(value)))));
    }
  }
}

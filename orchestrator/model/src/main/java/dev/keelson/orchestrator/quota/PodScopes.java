package dev.keelson.orchestrator.quota;

import dev.keelson.orchestrator.pod.QosClass;
import dev.keelson.orchestrator.types.core.v1.PodSpec;
import dev.keelson.orchestrator.types.core.v1.WeightedPodAffinityTerm;
import java.util.stream.Stream;

/** Decides whether a pod belongs to a quota with scopes. */
final class PodScopes {
  private PodScopes() {}

  static boolean matches(Scope scope, PodSpec spec) {
    return switch (scope.name()) {
      case TERMINATING -> isTerminating(spec);
      case NOT_TERMINATING -> !isTerminating(spec);
      case BEST_EFFORT -> QosClass.of(spec) == QosClass.BEST_EFFORT;
      case NOT_BEST_EFFORT -> QosClass.of(spec) != QosClass.BEST_EFFORT;
      case PRIORITY_CLASS -> scope.matches(spec.priorityClassName());
      case CROSS_NAMESPACE_POD_AFFINITY -> hasCrossNamespaceAffinity(spec);
      default -> false;
    };
  }

  /** Whether the pod has an active deadline. */
  static boolean isTerminating(PodSpec spec) {
    return spec.activeDeadlineSeconds().orElse(-1) >= 0;
  }

  private static boolean hasCrossNamespaceAffinity(PodSpec spec) {
    var affinity = spec.affinity().podAffinity();
    var antiAffinity = spec.affinity().podAntiAffinity();
    var required = Stream.concat(affinity.requiredDuringSchedulingIgnoredDuringExecution().stream(),
        antiAffinity.requiredDuringSchedulingIgnoredDuringExecution().stream());
    var preferred = Stream.concat(affinity.preferredDuringSchedulingIgnoredDuringExecution().stream(),
        antiAffinity.preferredDuringSchedulingIgnoredDuringExecution().stream());
    return Stream.concat(required, preferred.map(WeightedPodAffinityTerm::podAffinityTerm))
        .anyMatch(term -> !term.namespaces().isEmpty() || term.hasNamespaceSelector());
  }
}

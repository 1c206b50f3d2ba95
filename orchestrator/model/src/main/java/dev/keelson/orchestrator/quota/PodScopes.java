package dev.keelson.orchestrator.quota;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.pod.QosClass;
import java.util.List;

/** Decides whether a pod belongs to a quota with scopes. */
final class PodScopes {
  private PodScopes() {}

  static boolean admit(Scope scope, JsonNode spec) {
    return switch (scope.name()) {
      case "Terminating" -> isTerminating(spec);
      case "NotTerminating" -> !isTerminating(spec);
      case "BestEffort" -> QosClass.of(spec) == QosClass.BEST_EFFORT;
      case "NotBestEffort" -> QosClass.of(spec) != QosClass.BEST_EFFORT;
      case "PriorityClass" -> scope.admits(spec.path("priorityClassName").asText(""));
      case "CrossNamespacePodAffinity" -> looksElsewhere(spec);
      default -> false;
    };
  }

  /** It will end by itself. */
  static boolean isTerminating(JsonNode spec) {
    return spec.path("activeDeadlineSeconds").asLong(-1) >= 0;
  }

  private static boolean looksElsewhere(JsonNode spec) {
    for (var kind : List.of("podAffinity", "podAntiAffinity")) {
      var affinity = spec.path("affinity").path(kind);
      for (var term : affinity.path("requiredDuringSchedulingIgnoredDuringExecution")) {
        if (looksElsewhereBy(term)) {
          return true;
        }
      }
      for (var weighted : affinity.path("preferredDuringSchedulingIgnoredDuringExecution")) {
        if (looksElsewhereBy(weighted.path("podAffinityTerm"))) {
          return true;
        }
      }
    }
    return false;
  }

  private static boolean looksElsewhereBy(JsonNode term) {
    return !term.path("namespaces").isEmpty() || term.hasNonNull("namespaceSelector");
  }
}

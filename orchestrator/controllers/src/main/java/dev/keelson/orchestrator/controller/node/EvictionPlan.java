package dev.keelson.orchestrator.controller.node;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.controller.pods.Conditions;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;

/** Decides when a pod must leave a node because of its taints. */
final class EvictionPlan {
  /** The answer. */
  sealed interface Stay {
    record ForEver() implements Stay {}

    record Until(Instant end) implements Stay {}
  }

  private EvictionPlan() {}

  /** How long a pod may stay: with several taints, as long as it tolerates all of them. */
  static Stay stay(JsonNode pod, List<Taint> taints, Sightings seen) {
    Stay stay = new Stay.ForEver();
    for (var taint : taints) {
      var seconds = tolerated(pod.path("spec").path("tolerations"), taint);
      if (seconds.isPresent()) {
        var end = seen.since(taint).plusSeconds(seconds.getAsLong());
        if (!(stay instanceof Stay.Until(var earlier)) || end.isBefore(earlier)) {
          stay = new Stay.Until(end);
        }
      }
    }
    return stay;
  }

  /** The taints by which pods have to go. A node that is ready again is not down, though it may still be called so. */
  static List<Taint> taints(JsonNode node) {
    if (node.path("spec").path("taints").isEmpty()) {
      return List.of();
    }
    boolean ready = Conditions.isTrue(node, "Ready");
    return Taint.all(node).stream()
        .filter(taint -> taint.effect().equals(Taint.NO_EXECUTE) && !(ready && taint.isOfNodeDown()))
        .toList();
  }

  /** For how many seconds; 0 if the taint is not tolerated, empty if it is tolerated without limit. */
  static OptionalLong tolerated(JsonNode tolerations, Taint taint) {
    boolean found = false;
    long least = Long.MAX_VALUE;
    for (var toleration : tolerations) {
      if (taint.isToleratedBy(toleration)) {
        found = true;
        if (toleration.hasNonNull("tolerationSeconds")) {
          least = Math.min(least, Math.max(0, toleration.path("tolerationSeconds").asLong()));
        }
      }
    }
    if (!found) {
      return OptionalLong.of(0);
    }
    return least == Long.MAX_VALUE ? OptionalLong.empty() : OptionalLong.of(least);
  }
}

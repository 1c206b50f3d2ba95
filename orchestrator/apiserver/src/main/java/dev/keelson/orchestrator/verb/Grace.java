package dev.keelson.orchestrator.verb;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.pod.PodPhase;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.resource.Trait;
import java.time.Instant;
import java.util.Optional;

/** Computes the grace period of a pod's deletion (podStrategy.CheckGracefulDelete). */
final class Grace {
  private static final long DEFAULT_SECONDS = 30;

  private Grace() {}

  static long seconds(Resource resource, JsonNode old, Optional<Long> asked) {
    if (!resource.has(Trait.GRACEFUL)) {
      return 0;
    }
    boolean nobodyEndsIt = old.path("spec").path("nodeName").asText("").isEmpty()
        || PodPhase.isEnded(old);
    if (nobodyEndsIt) {
      return 0;
    }
    return sensible(asked.orElse(old.path("spec").path("terminationGracePeriodSeconds").asLong(DEFAULT_SECONDS)));
  }

  private static long sensible(long seconds) {
    return seconds < 0 ? 1 : seconds;
  }

  /** A second deletion may only make the time shorter, and only if it says how short. */
  static void shorten(ObjectNode metadata, Optional<Long> asked) {
    long before = metadata.path("deletionGracePeriodSeconds").asLong(0);
    long seconds = asked.map(Grace::sensible).orElse(before);
    if (seconds < before) {
      var end = Instant.parse(metadata.path("deletionTimestamp").asText());
      metadata.put("deletionTimestamp", end.minusSeconds(before - seconds).toString());
      metadata.put("deletionGracePeriodSeconds", seconds);
    }
  }
}

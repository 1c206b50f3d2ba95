package dev.keelson.orchestrator.verb;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.pod.PodPhases;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.resource.Trait;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.meta.v1.ObjectMeta;
import java.time.Instant;
import java.util.Optional;

/** Computes the grace period of a pod's deletion (podStrategy.CheckGracefulDelete). */
final class GracePeriod {
  private static final long DEFAULT_SECONDS = 30;

  /** Go's longest duration, 292 years. Without a limit, the deletion time could pass the last year of RFC 3339. */
  private static final long SECONDS_MAX = Long.MAX_VALUE / 1_000_000_000;

  private GracePeriod() {}

  static long seconds(Resource resource, JsonNode old, Optional<Long> requested) {
    if (!resource.has(Trait.GRACEFUL)) {
      return 0;
    }
    var pod = Pod.of(old);
    boolean nothingToStop = pod.spec().nodeName().isEmpty() || PodPhases.isTerminal(pod);
    if (nothingToStop) {
      return 0;
    }
    return clamped(requested.orElse(pod.spec().terminationGracePeriodSeconds().orElse(DEFAULT_SECONDS)));
  }

  private static long clamped(long seconds) {
    return seconds < 0 ? 1 : Math.min(seconds, SECONDS_MAX);
  }

  /** A repeated delete can only shorten the grace period, and only with an explicit value. */
  static void shorten(ObjectMeta metadata, Optional<Long> requested) {
    long before = metadata.deletionGracePeriodSeconds().orElse(0);
    long seconds = requested.map(GracePeriod::clamped).orElse(before);
    if (seconds < before) {
      var end = Instant.parse(metadata.deletionTimestampText());
      metadata.setDeletionTimestampText(end.minusSeconds(before - seconds).toString());
      metadata.setDeletionGracePeriodSeconds(seconds);
    }
  }
}

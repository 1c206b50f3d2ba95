package dev.keelson.orchestrator.controller.daemon;

import dev.keelson.base.time.Backoff;
import dev.keelson.orchestrator.object.ObjectKey;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Counts recent failures of pods for each node, to delay further attempts on a node that rejects every pod immediately.
 * Kept only in memory. Thread-safe across daemon sets, and only one controller worker at a time uses a set's entries.
 */
final class FailedPodBackoff {
  private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(15));

  private final Map<ObjectKey, Map<String, Pause>> sets = new ConcurrentHashMap<>();

  private record Pause(int failures, Instant since) {
    Instant end() {
      return since.plus(BACKOFF.after(failures));
    }

    /** After twice the maximum delay without a failure, the entry is dropped. */
    boolean isExpired(Instant now) {
      return since.plus(BACKOFF.max().multipliedBy(2)).isBefore(now);
    }
  }

  /** Returns the time until a failed pod may be replaced. If that is zero, also starts a longer backoff. */
  Duration delayOrRecordFailure(ObjectKey set, String node, Instant now) {
    var pauses = sets.computeIfAbsent(set, _ -> new HashMap<>());
    pauses.values().removeIf(pause -> pause.isExpired(now));
    var pause = Optional.ofNullable(pauses.get(node));
    var left = pause.map(it -> Duration.between(now, it.end())).filter(Duration::isPositive);
    if (left.isPresent()) {
      return left.get();
    }
    pauses.put(node, new Pause(pause.map(Pause::failures).orElse(0) + 1, now));
    return Duration.ZERO;
  }

  void forget(ObjectKey set) {
    sets.remove(set);
  }
}

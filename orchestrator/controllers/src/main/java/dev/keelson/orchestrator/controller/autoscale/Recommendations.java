package dev.keelson.orchestrator.controller.autoscale;

import dev.keelson.orchestrator.object.ObjectKey;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntBinaryOperator;

/**
 * Remembers an hour of recommendations and scaling events, for stabilization windows and rate limits. Thread-safe
 * across keys, and only one controller worker at a time uses a key.
 */
final class Recommendations {
  /** The upper bound of stabilization windows and policy periods. */
  private static final Duration RETENTION = Duration.ofHours(1);

  private final Map<ObjectKey, History> byKey = new ConcurrentHashMap<>();

  private record History(Deque<TimedValue> requested, Deque<TimedValue> changes) {}

  private record TimedValue(int number, Instant at) {}

  private History historyOf(ObjectKey key, Instant now) {
    var history = byKey.computeIfAbsent(key, _ -> new History(new ArrayDeque<>(), new ArrayDeque<>()));
    history.requested().removeIf(each -> each.at().isBefore(now.minus(RETENTION)));
    history.changes().removeIf(each -> each.at().isBefore(now.minus(RETENTION)));
    return history;
  }

  /** Remembers a recommendation. A new history starts with {@code current}. */
  void recordRecommendation(ObjectKey key, int replicas, int current, Instant now) {
    var requested = historyOf(key, now).requested();
    if (requested.isEmpty()) {
      requested.add(new TimedValue(current, now));
    }
    requested.add(new TimedValue(replicas, now));
  }

  /** Returns the highest recommendation within the window. */
  int highest(ObjectKey key, Duration window, Instant now) {
    return extreme(key, window, now, Math::max);
  }

  int lowest(ObjectKey key, Duration window, Instant now) {
    return extreme(key, window, now, Math::min);
  }

  private int extreme(ObjectKey key, Duration window, Instant now, IntBinaryOperator choice) {
    var requested = historyOf(key, now).requested();
    int last = requested.getLast().number();
    return requested.stream().filter(each -> each.at().isAfter(now.minus(window))).mapToInt(TimedValue::number)
        .reduce(last, choice);
  }

  /** Remembers a scaling event. A negative difference means that replicas were removed. */
  void recordScaling(ObjectKey key, int difference, Instant now) {
    historyOf(key, now).changes().add(new TimedValue(difference, now));
  }

  Behavior.RecentChanges recentChanges(ObjectKey key, Instant now) {
    var changes = historyOf(key, now).changes();
    return new Behavior.RecentChanges() {
      @Override
      public int added(Duration period) {
        return sum(period, 1);
      }

      @Override
      public int removed(Duration period) {
        return sum(period, -1);
      }

      private int sum(Duration period, int sign) {
        return changes.stream().filter(each -> each.at().isAfter(now.minus(period)))
            .mapToInt(each -> Math.max(0, sign * each.number())).sum();
      }
    };
  }

  void forget(ObjectKey key) {
    byKey.remove(key);
  }
}

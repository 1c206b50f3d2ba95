package dev.keelson.orchestrator.scheduler.snapshot;

import java.util.HashMap;
import java.util.Map;

/**
 * Returns the same instance for equal values. The pods of a workload have equal labels and constraints, so results can
 * be cached by instance. Only the thread that owns the {@link ClusterState} uses it.
 */
final class Interner<T> {
  /** The size at which the cache is cleared, which costs time but has no other effect. */
  private static final int VALUES_MAX = 20_000;

  private final Map<T, T> values = new HashMap<>();

  T of(T value) {
    if (values.size() > VALUES_MAX) {
      values.clear();
    }
    return values.computeIfAbsent(value, same -> same);
  }
}

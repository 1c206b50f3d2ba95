package dev.keelson.orchestrator.controller;

import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.ObjectType;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Delays a controller's status updates while many of its objects change at once. Replacing a pod changes it six times
 * within a second, and writing each step to its ReplicaSet, Deployment and endpoints costs more than the pod itself. A
 * few objects, however often they change, are not delayed. Thread-safe.
 */
public final class UpdateBatcher {
  private static final Duration WINDOW = Duration.ofSeconds(1);
  private static final int UNDELAYED_KEYS_MAX = 20;
  private static final int KEYS_MAX = 60;
  private static final Duration DELAY_PER_KEY = Duration.ofMillis(25);

  private final InstantSource clock;
  private final Set<ObjectKey> keys = new HashSet<>();
  private Instant windowStart = Instant.MIN;
  private int previousWindowKeys;

  public UpdateBatcher(InstantSource clock) {
    this.clock = clock;
  }

  /** Like {@link Sources#on}, but delays keys under load. Computes the keys of both versions before enqueuing any. */
  public <T extends ApiObject> void on(Sources sources, ObjectType<T> type, Function<T, Stream<ObjectKey>> keysOf) {
    sources.on(type, (before, after) -> Stream.concat(before.stream(), after.stream()).flatMap(keysOf)
        .distinct().toList().forEach(key -> enqueue(sources, key)));
  }

  /** Records a change and enqueues its key: at once, unless many keys are changing. */
  public void enqueue(Sources sources, ObjectKey key) {
    var delay = delay(key, Duration.ZERO);
    if (delay.isZero()) {
      sources.enqueue(key);
    } else {
      sources.enqueueAfter(key, delay);
    }
  }

  /** Records a change, and returns the delay for its key: up to a second under load, and at least the minimum. */
  public synchronized Duration delay(ObjectKey key, Duration minimum) {
    var now = clock.instant();
    if (now.isBefore(windowStart) || !now.isBefore(windowStart.plus(WINDOW))) {
      previousWindowKeys = now.isBefore(windowStart.plus(WINDOW).plus(WINDOW)) ? keys.size() : 0;
      keys.clear();
      windowStart = now;
    }
    if (keys.size() < KEYS_MAX) {
      keys.add(key);
    }
    var delay = DELAY_PER_KEY.multipliedBy(Math.max(keys.size(), previousWindowKeys) - (long) UNDELAYED_KEYS_MAX);
    return delay.compareTo(minimum) > 0 ? delay : minimum;
  }
}

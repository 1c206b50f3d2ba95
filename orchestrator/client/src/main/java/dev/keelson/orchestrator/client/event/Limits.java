package dev.keelson.orchestrator.client.event;

import java.time.Duration;

/** The limits of events; the same as in client-go's correlator. */
final class Limits {
  /** The queue's capacity; further events are dropped. */
  static final int QUEUE_SIZE = 1_000;

  /** The size of the LRU caches that recognize repeated events. */
  static final int CACHE_SIZE = 4_096;

  /** The burst of events that one source may report about one object. */
  static final int BURST = 25;

  /** The time after which the source may report one more event. */
  static final Duration REFILL = Duration.ofMinutes(5);

  /** This many events that differ only in their message are combined. */
  static final int SIMILAR_MAX = 10;

  /** The pause after which similar events are recorded separately again. */
  static final Duration SIMILAR_WINDOW = Duration.ofMinutes(10);

  private Limits() {}
}

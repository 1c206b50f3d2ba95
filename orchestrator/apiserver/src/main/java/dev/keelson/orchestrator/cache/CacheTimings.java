package dev.keelson.orchestrator.cache;

import java.time.Duration;

/**
 * The timeouts and intervals of the cache.
 *
 * @param freshnessMax how long a reader waits for the cache to reach a revision
 * @param progressAgain the delay before a progress request is repeated, because a lagging watch ignores it
 * @param retryMin the delay after the first failure to reach the store; it doubles up to {@code retryMax}
 */
record CacheTimings(Duration freshnessMax, Duration progressAgain, Duration retryMin, Duration retryMax) {
  /** The first two values are kube-apiserver's, whose clients expect the timeout error after three seconds. */
  static final CacheTimings DEFAULT =
      new CacheTimings(Duration.ofSeconds(3), Duration.ofMillis(100), Duration.ofMillis(50), Duration.ofSeconds(2));
}

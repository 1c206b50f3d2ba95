package dev.keelson.orchestrator.operations.status;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Caches a query that is polled and may hang. Callers share one query, and get the previous result while it is slow, so
 * a dead member delays no caller and a busy one is not reported as dead. Thread-safe.
 */
final class CachedQuery<T> {
  private static final Duration FRESH_FOR = Duration.ofMillis(500);
  private static final Duration FALLBACK_DELAY = Duration.ofMillis(300);
  /** Covers the timeout of a query and the pause between two polls. */
  private static final Duration FALLBACK_AGE_MAX = Duration.ofSeconds(6);

  private final InstantSource clock;
  private @Nullable CompletableFuture<T> running;
  private @Nullable Result<T> last;

  private record Result<T>(T value, Instant time) {}

  CachedQuery(InstantSource clock) {
    this.clock = clock;
  }

  /** @param query must not block, and its result must complete within a few seconds */
  synchronized CompletableFuture<T> read(Supplier<CompletableFuture<T>> query) {
    var previous = last;
    if (previous != null && isYounger(previous, FRESH_FOR)) {
      return CompletableFuture.completedFuture(previous.value());
    }
    var current = running;
    if (current == null || current.isDone()) {
      current = query.get().thenApply(this::keep);
      running = current;
    }
    return previous != null && isYounger(previous, FALLBACK_AGE_MAX)
        ? current.copy().completeOnTimeout(previous.value(), FALLBACK_DELAY.toMillis(), TimeUnit.MILLISECONDS)
        : current;
  }

  private boolean isYounger(Result<T> result, Duration limit) {
    return Duration.between(result.time(), clock.instant()).abs().compareTo(limit) < 0;
  }

  private synchronized T keep(T value) {
    last = new Result<>(value, clock.instant());
    return value;
  }
}

package dev.keelson.base.time;

import java.time.Duration;

/** Exponential backoff: the delay starts at {@code first} and doubles after each failure, up to {@code max}. */
public record Backoff(Duration first, Duration max) {
  /** The per-item delay of client-go's default rate limiter. */
  public static final Backoff DEFAULT = new Backoff(Duration.ofMillis(5), Duration.ofSeconds(1000));

  /** Keeps the factor within a long. A millisecond doubled this often is 35 years. */
  private static final int DOUBLINGS_MAX = 40;

  /** Returns the delay after this many consecutive failures; fewer than one count as one. */
  public Duration after(int failures) {
    int doublings = Math.clamp(failures - 1L, 0, DOUBLINGS_MAX);
    if (max.dividedBy(1L << doublings).compareTo(first) < 0) {
      return max;
    }
    return first.multipliedBy(1L << doublings);
  }
}

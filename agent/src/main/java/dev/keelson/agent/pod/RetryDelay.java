package dev.keelson.agent.pod;

import dev.keelson.base.time.Backoff;
import java.time.Duration;
import java.time.Instant;

/**
 * The delay before something that failed is tried again: 10 s, 20 s ... 300 s.
 *
 * @param failures the number of consecutive failures
 * @param since when the delay last grew
 */
public record RetryDelay(int failures, Instant since) {
  static final Duration FIRST = Duration.ofSeconds(10);
  static final Duration LONGEST = Duration.ofMinutes(5);
  /** The delay is reset after this long without a failure: twice the longest, as in client-go's flowcontrol. */
  static final Duration FORGOTTEN_AFTER = LONGEST.multipliedBy(2);
  private static final Backoff BACKOFF = new Backoff(FIRST, LONGEST);

  static final RetryDelay NONE = new RetryDelay(0, Instant.EPOCH);

  /** Returns zero before the first failure. */
  public Duration delay() {
    return failures == 0 ? Duration.ZERO : BACKOFF.after(failures);
  }

  /** Returns the next delay, counted from an attempt that begins now. */
  RetryDelay next(Instant now) {
    return new RetryDelay(failures + 1, now);
  }

  /** Returns this delay, or none if the last failure was long ago. */
  RetryDelay at(Instant now) {
    return now.isAfter(since.plus(FORGOTTEN_AFTER)) ? NONE : this;
  }
}

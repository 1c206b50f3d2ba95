package dev.keelson.base.time;

import java.time.Duration;

/** The monotonic clock, as an interface so that tests and simulations can set the time. */
@FunctionalInterface
public interface Time {
  /** Returns a time that never decreases. Only differences on the same machine are meaningful. */
  long monotonicNanos();

  default double secondsSince(long nanos) {
    return (monotonicNanos() - nanos) / 1e9;
  }

  /** Blocks the calling thread. */
  default void pause(Duration length) throws InterruptedException {
    Thread.sleep(length);
  }
}

package dev.keelson.raft.wire;

import dev.keelson.base.time.Time;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/** When to connect again: the delay doubles with each failed attempt. Loop-owned, except for {@link #isOver}. */
final class RetryDelay {
  private final Time time;
  private final AtomicLong overAtNanos = new AtomicLong();
  private Duration next = Limits.RETRY_MIN;

  RetryDelay(Time time) {
    this.time = time;
  }

  /** Any thread. */
  boolean isOver() {
    return overAtNanos.get() - time.monotonicNanos() <= 0;
  }

  void attemptFailed() {
    begin(next);
    Duration doubled = next.multipliedBy(2);
    next = doubled.compareTo(Limits.RETRY_MAX) < 0 ? doubled : Limits.RETRY_MAX;
  }

  /** There is nothing to connect to yet. */
  void addressMissing() {
    begin(Limits.RETRY_MAX);
  }

  /** An existing connection broke. */
  void connectionLost() {
    begin(Duration.ZERO);
  }

  void connected() {
    next = Limits.RETRY_MIN;
  }

  private void begin(Duration delay) {
    overAtNanos.set(time.monotonicNanos() + delay.toNanos());
  }
}

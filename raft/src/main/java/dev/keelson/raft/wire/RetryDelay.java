package dev.keelson.raft.wire;

import dev.keelson.base.time.Time;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The delay before reconnecting, which doubles with each failed attempt. Only the replica's loop calls it, except for
 * {@link #isOver}.
 */
final class RetryDelay {
  private final Time time;
  private final AtomicLong overAtNanos = new AtomicLong();
  private Duration next = Limits.RETRY_MIN;

  RetryDelay(Time time) {
    this.time = time;
  }

  boolean isOver() {
    return overAtNanos.get() - time.monotonicNanos() <= 0;
  }

  void attemptFailed() {
    begin(next);
    Duration doubled = next.multipliedBy(2);
    next = doubled.compareTo(Limits.RETRY_MAX) < 0 ? doubled : Limits.RETRY_MAX;
  }

  void addressMissing() {
    begin(Limits.RETRY_MAX);
  }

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

package dev.keelson.agent.program;

import dev.keelson.base.time.SystemTime;
import dev.keelson.base.time.Time;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

/**
 * A clock that never goes back. When the machine's clock is set back, this one runs at half speed until the other has
 * caught up. Otherwise everything that waits for a time, such as heartbeats and probes, would stop until then.
 * Thread-safe.
 */
final class ForwardClock implements InstantSource {
  /** The clock that all parts of an agent share. */
  static final InstantSource SYSTEM = new ForwardClock(SystemTime.CLOCK, SystemTime.CLOCK::monotonicNanos);

  static final Time MONOTONIC = SystemTime.CLOCK;

  private final InstantSource machine;
  private final LongSupplier nanos;
  private final ReentrantLock lock = new ReentrantLock();
  private Instant last;
  private long lastNanos;

  /** {@code nanos} is a clock that cannot be set; only its differences are used. */
  ForwardClock(InstantSource machine, LongSupplier nanos) {
    this.machine = machine;
    this.nanos = nanos;
    this.last = machine.instant();
    this.lastNanos = nanos.getAsLong();
  }

  @Override
  public Instant instant() {
    lock.lock();
    try {
      long now = nanos.getAsLong();
      var earliest = last.plusNanos((now - lastNanos) / 2);
      var machineTime = machine.instant();
      last = machineTime.isAfter(earliest) ? machineTime : earliest;
      lastNanos = now;
      return last;
    } finally {
      lock.unlock();
    }
  }
}

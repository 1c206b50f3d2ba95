package dev.keelson.etcdctl.time;

import dev.keelson.base.time.Time;
import java.time.Duration;

/** A deadline on the monotonic clock. Immutable. */
public final class Deadline {
  /** Longer than any wait, and too short to overflow when added to a clock reading. */
  private static final Duration FOREVER = Duration.ofDays(36_500);

  private final Time time;
  private final long atNanos;
  private final boolean bounded;

  private Deadline(Time time, Duration from, boolean bounded) {
    this.time = time;
    this.atNanos = time.monotonicNanos() + from.toNanos();
    this.bounded = bounded;
  }

  public static Deadline after(Duration timeout, Time time) {
    var bounded = timeout.compareTo(FOREVER) < 0;
    return new Deadline(time, bounded ? timeout : FOREVER, bounded);
  }

  public static Deadline never(Time time) {
    return new Deadline(time, FOREVER, false);
  }

  public boolean isBounded() {
    return bounded;
  }

  /** Returns the remaining time, which is never negative. */
  public Duration left() {
    return Duration.ofNanos(nanosLeft());
  }

  public long nanosLeft() {
    return Math.max(0, atNanos - time.monotonicNanos());
  }

  public boolean hasPassed() {
    return nanosLeft() == 0;
  }

  /** Returns the earlier of this deadline and the end of the timeout. */
  public Deadline atMost(Duration timeout) {
    return timeout.toNanos() < nanosLeft() ? new Deadline(time, timeout, true) : this;
  }
}

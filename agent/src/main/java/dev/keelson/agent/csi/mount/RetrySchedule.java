package dev.keelson.agent.csi.mount;

import dev.keelson.base.time.Backoff;
import java.time.Duration;
import java.time.Instant;

/** Tracks when an operation is due, with back-off. Guarded by the lock of {@link CsiVolumes}. */
final class RetrySchedule {
  static final Backoff RETRY = new Backoff(Duration.ofMillis(500), Duration.ofSeconds(30));

  private Instant due = Instant.MAX;
  private int failures;

  /** Returns {@link Instant#MAX} if nothing is due. */
  Instant due() {
    return due;
  }

  /** Makes the operation due now and resets the back-off, after a change that may let it succeed. */
  void resetAndTrigger() {
    due = Instant.MIN;
    failures = 0;
  }

  /** Makes the operation due now, unless it is backing off. */
  void trigger() {
    if (failures == 0) {
      due = Instant.MIN;
    }
  }

  void markStarted() {
    due = Instant.MAX;
  }

  void succeeded() {
    failures = 0;
  }

  /** Returns whether it is the first failure in a row. */
  boolean failed(Instant now) {
    triggerBy(now.plus(RETRY.after(++failures)));
    return failures == 1;
  }

  /** Makes the operation due at this time at the latest. A request made during the attempt stays due earlier. */
  void triggerBy(Instant time) {
    due = due.isBefore(time) ? due : time;
  }
}

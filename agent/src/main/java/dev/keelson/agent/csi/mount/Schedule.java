package dev.keelson.agent.csi.mount;

import dev.keelson.base.time.Backoff;
import java.time.Duration;
import java.time.Instant;

/** When an operation is due. Guarded by {@link CsiVolumes}. */
final class Schedule {
  static final Backoff RETRY = new Backoff(Duration.ofMillis(500), Duration.ofSeconds(30));

  private Instant due = Instant.MAX;
  private int failures;

  /** {@link Instant#MAX} if nothing is due. */
  Instant due() {
    return due;
  }

  /** Something has changed that may let it succeed, so the back-off ends. */
  void now() {
    due = Instant.MIN;
    failures = 0;
  }

  /** Keeps a back-off. */
  void soon() {
    if (failures == 0) {
      due = Instant.MIN;
    }
  }

  void began() {
    due = Instant.MAX;
  }

  void succeeded() {
    failures = 0;
  }

  /** Returns whether it is the first failure in a row. */
  boolean failed(Instant now) {
    notAfter(now.plus(RETRY.after(++failures)));
    return failures == 1;
  }

  /** Keeps a request that came during the attempt. */
  void notAfter(Instant time) {
    due = due.isBefore(time) ? due : time;
  }
}

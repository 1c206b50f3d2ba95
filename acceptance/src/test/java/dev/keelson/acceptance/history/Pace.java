package dev.keelson.acceptance.history;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** How often a client calls. */
public enum Pace {
  /** As soon as the last call has ended. */
  UNLIMITED,

  /** Twenty times a second at most, which leaves time to other tests. All begin together, so their calls overlap. */
  IN_STEP;

  private static final long STEP_NANOS = Duration.ofMillis(50).toNanos();

  /** On a busy machine a start takes 20 s, and at their usual pace clients would be the reason for half of that. */
  private static final long STEP_WHILE_STARTING_NANOS = 5 * STEP_NANOS;

  /** A call that has lasted into the next step is followed by another at once. */
  void call(Runnable call, boolean membersStart) {
    long began = System.nanoTime();
    call.run();
    if (this == IN_STEP) {
      long step = membersStart ? STEP_WHILE_STARTING_NANOS : STEP_NANOS;
      LockSupport.parkNanos(began - Math.floorMod(began, step) + step - System.nanoTime());
    }
  }
}

package dev.keelson.acceptance.cluster;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Bounded waits for something that another process does. A look takes the processor from what it waits for, so after
 * each one nothing happens for as long as it took, and for a tenth of the wait so far.
 */
public final class Await {
  private static final Duration PAUSE_MIN = Duration.ofMillis(10);
  private static final Duration PAUSE_OF_LONG_WAITS = Duration.ofSeconds(1);
  private static final Duration PAUSE_MAX = Duration.ofSeconds(3);

  /** A look at the world; an exception counts as "not yet" and is shown when time runs out. */
  public interface Look<T> {
    T at() throws Exception;
  }

  private Await() {}

  /**
   * Waits until the look gives true; fails with the evidence when it does not within the limit. The failure is
   * {@link OutOfTime} unless the last look failed an assertion.
   */
  public static void until(String what, Duration limit, Supplier<String> evidence, Look<Boolean> look) {
    long first = System.nanoTime();
    long end = first + limit.toNanos();
    Throwable last = null;
    while (true) {
      long began = System.nanoTime();
      try {
        if (look.at()) {
          return;
        }
        last = null;
      } catch (Exception | AssertionError notYet) {
        last = notYet;
      }
      if (System.nanoTime() > end) {
        var message = "not within " + limit.toSeconds() + " s: " + what + "\n" + evidence.get();
        boolean wrongAnswer = last instanceof AssertionError && !(last instanceof OutOfTime);
        throw wrongAnswer ? new AssertionError(message, last) : new OutOfTime(message, last);
      }
      pauseAfter(first, began);
    }
  }

  /** Between two looks of a wait that began at {@code firstNanos}, the last of them at {@code beganNanos}. */
  public static void pauseAfter(long firstNanos, long beganNanos) {
    long now = System.nanoTime();
    long pause = Math.max(now - beganNanos, Math.min((now - firstNanos) / 10, PAUSE_OF_LONG_WAITS.toNanos()));
    LockSupport.parkNanos(Math.clamp(pause, PAUSE_MIN.toNanos(), PAUSE_MAX.toNanos()));
  }
}

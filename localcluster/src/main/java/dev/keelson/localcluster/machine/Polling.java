package dev.keelson.localcluster.machine;

import dev.keelson.base.time.SystemTime;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Waits for conditions that send no notification. */
public final class Polling {
  private Polling() {}

  /** Polls a condition; false if it does not hold within the limit. */
  public static boolean await(Duration limit, Duration pause, BooleanSupplier condition) {
    long start = SystemTime.CLOCK.monotonicNanos();
    while (!condition.getAsBoolean()) {
      if (SystemTime.CLOCK.monotonicNanos() - start > limit.toNanos()) {
        return false;
      }
      try {
        Thread.sleep(pause);
      } catch (InterruptedException stopped) {
        Thread.currentThread().interrupt();
        return false;
      }
    }
    return true;
  }
}

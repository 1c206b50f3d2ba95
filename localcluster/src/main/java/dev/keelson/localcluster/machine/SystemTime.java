package dev.keelson.localcluster.machine;

import java.time.Duration;
import java.time.Instant;
import java.util.function.BooleanSupplier;

/** The machine's clock. Nothing else in this module reads it. */
public final class SystemTime {
  private SystemTime() {}

  public static Instant now() {
    return Instant.now();
  }

  /** Polls a condition; false if it does not hold within the limit. */
  public static boolean await(Duration limit, Duration pause, BooleanSupplier condition) {
    long start = System.nanoTime();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - start > limit.toNanos()) {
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

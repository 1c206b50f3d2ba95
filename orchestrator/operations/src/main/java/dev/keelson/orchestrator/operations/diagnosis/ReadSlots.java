package dev.keelson.orchestrator.operations.diagnosis;

import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Limits how many explanations read objects concurrently. Their reads use the controllers' slots and bypass flow
 * control, and each may hold all pods of a namespace in memory. Thread-safe; {@link #run} blocks.
 */
final class ReadSlots {
  static final int RUNNING_MAX = 4;
  static final int WAITING_MAX = 16;
  private static final Duration ACQUIRE_TIMEOUT = Duration.ofSeconds(5);

  private final Semaphore admitted = new Semaphore(RUNNING_MAX + WAITING_MAX);
  private final Semaphore running = new Semaphore(RUNNING_MAX, true);

  /** Throws a refusal with status 429 if too many wait, or if no slot becomes free in time. */
  <T> T run(Supplier<T> reads) throws InterruptedException {
    if (!admitted.tryAcquire()) {
      throw busy();
    }
    try {
      if (!running.tryAcquire(ACQUIRE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        throw busy();
      }
      try {
        return reads.get();
      } finally {
        running.release();
      }
    } finally {
      admitted.release();
    }
  }

  private static Refusal busy() {
    return Refusals.tooManyRequests("too many pods and Services are being explained; try again later", 1);
  }
}

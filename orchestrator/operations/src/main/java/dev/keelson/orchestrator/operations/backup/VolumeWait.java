package dev.keelson.orchestrator.operations.backup;

import dev.keelson.base.worker.Threads;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Waits for work on volumes, and saves the store periodically while it waits. The work runs on its own thread, because
 * it must keep polling while the store is written: agents cancel a job that is not polled.
 *
 * @param first the time until the store is saved for the first time
 */
record VolumeWait(BackupLocks locks, Duration first, Duration period, Task saveStore) {
  /** Runs on the waiting thread, without the store's lock. */
  @FunctionalInterface
  interface Task {
    void run() throws InterruptedException;
  }

  /** {@code interval} is zero for a manual backup. */
  static VolumeWait beforeBackup(BackupLocks locks, Duration interimAfter, Duration interval, Task saveStore) {
    return new VolumeWait(locks, interimAfter, period(interval), saveStore);
  }

  static VolumeWait afterBackup(BackupLocks locks, Duration interval, Task saveStore) {
    return new VolumeWait(locks, period(interval), period(interval), saveStore);
  }

  private static Duration period(Duration interval) {
    return interval.isZero() ? ScheduleFlags.DEFAULT_INTERVAL : Collections.max(List.of(interval, Saver.INTERIM_AFTER));
  }

  <T> T await(Callable<T> work) throws IOException, InterruptedException {
    boolean wasLocked = locks.unlockStore();
    var task = new FutureTask<>(work);
    Threads.startPlatform("backup volumes", task);
    try {
      for (var wait = first; ; wait = period) {
        try {
          var result = task.get(wait.toMillis(), TimeUnit.MILLISECONDS);
          if (wasLocked) {
            locks.lockStore();
          }
          return result;
        } catch (TimeoutException _) {
          saveStore.run();
        }
      }
    } catch (ExecutionException failed) {
      switch (failed.getCause()) {
        case RuntimeException cause -> throw cause;
        case Error cause -> throw cause;
        case InterruptedException cause -> throw cause;
        case null, default -> throw new IOException(failed);
      }
    } finally {
      task.cancel(true);
    }
  }
}

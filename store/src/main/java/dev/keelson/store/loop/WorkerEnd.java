package dev.keelson.store.loop;

import dev.keelson.base.worker.Worker;

/** Waits for a worker that uses RocksDB to end. Closing the database under it would crash the process. */
public final class WorkerEnd {
  private WorkerEnd() {}

  /** Has no time limit. An interrupt stays pending, and does not end the wait. */
  public static void await(Worker worker) {
    boolean interrupted = false;
    while (!worker.hasEnded()) {
      try {
        worker.awaitEnd();
      } catch (InterruptedException _) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}

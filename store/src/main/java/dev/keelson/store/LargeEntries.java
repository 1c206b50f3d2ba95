package dev.keelson.store;

import dev.keelson.store.apply.LargeEntryHooks;
import dev.keelson.store.disk.StoreDirectory;
import dev.keelson.store.engine.Engine;
import dev.keelson.store.model.StoreFailure;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Applies log entries that change more than fits into memory, such as the deletion of all keys.
 *
 * <p>Such an entry is written in several parts. Readers do not notice, because they still use the image from before the
 * entry. A restart would, so until the last part is on disk, the next start opens a hard-linked copy of the state from
 * before the entry. The lock keeps others from copying the state while the applying thread writes such an entry.
 *
 * <p>All other writes wait for the entry, and the entry waits for the disk. So RocksDB merges its files afterwards.
 */
final class LargeEntries {
  /** RocksDB slows down writes at 20 such files, and the full memtables make two more. */
  static final int UNMERGED_FILES_MAX = 17;

  private final StoreDirectory storeDirectory;
  private final ReentrantLock entryLock = new ReentrantLock();

  LargeEntries(StoreDirectory storeDirectory) {
    this.storeDirectory = storeDirectory;
  }

  /** Returns the callbacks for an engine, which must be the live one when they run. */
  LargeEntryHooks callbacksFor(Engine engine) {
    return new LargeEntryHooks() {
      private Path backup = engine.directory();
      private boolean mergesPaused;

      @Override
      public void begin() {
        entryLock.lock();
        mergesPaused = true;
        engine.allowMerges(false);
        attempt(() -> {
          engine.flush();
          backup = storeDirectory.nextStatePath();
          engine.checkpoint(backup);
          storeDirectory.useAtNextStart(backup);
        });
      }

      @Override
      public void written() {
        if (mergesPaused && engine.unmergedFiles() >= UNMERGED_FILES_MAX) {
          resumeMerges();
        }
      }

      @Override
      public void end() {
        attempt(() -> {
          engine.flush();
          storeDirectory.makeLive(engine.directory()); // RocksDB has forced its files, and removes some at any time
          StoreDirectory.delete(backup);
        });
        if (mergesPaused) {
          resumeMerges();
        }
        entryLock.unlock();
      }

      private void resumeMerges() {
        mergesPaused = false;
        engine.allowMerges(true);
      }
    };
  }

  /** Runs {@code copying} while no entry is half written. */
  <T> T betweenEntries(Copying<T> copying) throws IOException {
    try {
      entryLock.lockInterruptibly(); // after a failure in the middle of an entry, the lock is never released
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while applying a large log entry");
    }
    try {
      return copying.copy();
    } finally {
      entryLock.unlock();
    }
  }

  /** An action that copies the rows which the applying thread has written. */
  @FunctionalInterface
  interface Copying<T> {
    T copy() throws IOException;
  }

  private static void attempt(Step step) {
    try {
      step.run();
    } catch (IOException failed) {
      throw new StoreFailure("cannot apply a large log entry: " + failed.getMessage(), failed);
    }
  }

  @FunctionalInterface
  private interface Step {
    void run() throws IOException;
  }
}

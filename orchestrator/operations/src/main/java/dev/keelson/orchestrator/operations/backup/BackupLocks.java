package dev.keelson.orchestrator.operations.backup;

import dev.keelson.base.UserError;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/**
 * Holds the two file locks of a server's backups: one for volumes and one for the store. The store lock is released
 * during work on volumes, whose duration depends on users' pods, so that a store-only backup never waits for it. Only
 * the thread of the owning {@link Saver} uses it.
 */
final class BackupLocks {
  /** A holder of the store lock only writes and uploads one file. */
  private static final Duration STORE_LOCK_TIMEOUT = Duration.ofHours(1);

  private final BackupState state;
  private Optional<Closeable> store = Optional.empty();

  BackupLocks(BackupState state) {
    this.state = state;
  }

  /** Acquires the locks; empty if another backup still holds one after the timeout. */
  Optional<Closeable> acquire(boolean withVolumes, Duration timeout) throws IOException, InterruptedException {
    var volumes = withVolumes ? state.lock("volumes-lock", timeout) : Optional.<Closeable>of(() -> { });
    if (volumes.isEmpty()) {
      return volumes;
    }
    try {
      store = state.lock("lock", timeout);
    } finally {
      if (store.isEmpty()) {
        volumes.get().close();
      }
    }
    return store.map(_ -> () -> {
      try (var _ = volumes.get()) {
        unlockStore();
      }
    });
  }

  /** Releases the store lock, and returns whether it was held. */
  boolean unlockStore() throws IOException {
    var held = store;
    store = Optional.empty();
    if (held.isPresent()) {
      held.get().close();
    }
    return held.isPresent();
  }

  void lockStore() throws IOException, InterruptedException {
    store = Optional.of(state.lock("lock", STORE_LOCK_TIMEOUT).orElseThrow(BackupLocks::busy));
  }

  static UserError busy() {
    return new UserError("another backup of this server is still running: try again when it has finished");
  }
}

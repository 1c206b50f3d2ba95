package dev.keelson.orchestrator.operations.backup;

import dev.keelson.base.UserError;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/**
 * The locks of one server's backups. That of the store is given up while volumes are worked on, whose time the authors
 * of pods decide, so that a backup without volumes never waits for one. One thread.
 */
final class BackupLocks {
  /** Its holders only write and upload one file. */
  private static final Duration STORE_WAIT_MAX = Duration.ofHours(1);

  private final BackupState state;
  private Optional<Closeable> store = Optional.empty();

  BackupLocks(BackupState state) {
    this.state = state;
  }

  /** Empty if another backup has held one of them for all that time. */
  Optional<Closeable> take(boolean withVolumes, Duration limit) throws IOException, InterruptedException {
    var volumes = withVolumes ? state.lock("volumes-lock", limit) : Optional.<Closeable>of(() -> { });
    if (volumes.isEmpty()) {
      return volumes;
    }
    try {
      store = state.lock("lock", limit);
    } finally {
      if (store.isEmpty()) {
        volumes.get().close();
      }
    }
    return store.map(_ -> () -> {
      try (var _ = volumes.get()) {
        leaveStore();
      }
    });
  }

  /** Returns whether it was held. */
  boolean leaveStore() throws IOException {
    var held = store;
    store = Optional.empty();
    if (held.isPresent()) {
      held.get().close();
    }
    return held.isPresent();
  }

  void enterStore() throws IOException, InterruptedException {
    store = Optional.of(state.lock("lock", STORE_WAIT_MAX).orElseThrow(BackupLocks::busy));
  }

  static UserError busy() {
    return new UserError("another backup of this server is still running: try again when it has finished");
  }
}

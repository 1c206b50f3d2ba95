package dev.keelson.orchestrator.operations.backup;

import dev.keelson.api.etcd.backup.StoreState;
import dev.keelson.base.UserError;
import dev.keelson.base.worker.Threads;
import dev.keelson.orchestrator.operations.backup.file.BackupFile;
import dev.keelson.orchestrator.operations.backup.file.Contents;
import dev.keelson.orchestrator.operations.backup.file.UnlockedBackup;
import dev.keelson.orchestrator.operations.backup.volume.SavedVolumes;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;

/**
 * Restores the store of a backup into a temporary directory, reads it, and deletes it.
 *
 * @param scratch an existing directory
 */
public record TrialRestore(Path scratch, DiskSpace space) {
  /** A store takes more room than its backup, which is compressed harder. */
  private static final int SIZE_FACTOR = 4;

  /** Throws a {@link UserError} if the store does not open, is of another revision, or cannot decrypt its Secrets. */
  public SavedVolumes run(BackupFile backup, UnlockedBackup unlocked) throws IOException {
    if (Files.exists(space.dataDirectory())) {
      space.require(scratch, SIZE_FACTOR * backup.bytes());
    }
    var directory = Files.createTempDirectory(scratch, "keelson-rehearsal-");
    // The restored store is not encrypted, so a signal must not leave it behind.
    var onSignal = Threads.platformFactory("rehearsal-cleanup").newThread(() -> deleteQuietly(directory));
    Runtime.getRuntime().addShutdownHook(onSignal);
    try {
      unlocked.extractStore(directory.resolve("store"));
      try (var store = StoreState.ofLoaded(directory.resolve("store"))) {
        return read(store, backup, unlocked.contents());
      }
    } finally {
      delete(directory);
      Runtime.getRuntime().removeShutdownHook(onSignal);
    }
  }

  private static SavedVolumes read(StoreState store, BackupFile backup, Contents contents) throws IOException {
    if (store.revision() != backup.manifest().revision()) {
      throw new UserError("the store in " + backup.name() + " has revision " + store.revision() + " instead of "
          + backup.manifest().revision() + ": save another backup");
    }
    store.writeTo(OutputStream.nullOutputStream());
    var keys = SecretKeys.search(contents, store);
    keys.missing().ifPresent(key -> {
      throw new UserError("the Secrets in " + backup.name() + " are encrypted with the " + key + ", which it lacks:"
          + " save another backup");
    });
    return SavedVolumes.read(store, keys);
  }

  private static void delete(Path directory) throws IOException {
    try (var files = Files.walk(directory)) {
      for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(file);
      }
    }
  }

  private static void deleteQuietly(Path directory) {
    try {
      delete(directory);
    } catch (IOException | UncheckedIOException _) {
      // The process is exiting, and only its user can read the directory.
    }
  }
}

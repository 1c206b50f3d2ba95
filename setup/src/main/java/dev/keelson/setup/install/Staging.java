package dev.keelson.setup.install;

import dev.keelson.base.file.AtomicFile;
import dev.keelson.store.disk.StoreDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The directory in which a restore builds the new member, so that a backup that turns out to be unusable changes
 * nothing. It is in the data directory, so the member gets into its place by a rename.
 */
record Staging(Path serverData) {
  Path directory() {
    return serverData.resolve("restoring");
  }

  Path member() {
    return directory().resolve("member");
  }

  /** Records that the machine's files are being replaced, from that backup or, if it is empty, from its own data. */
  void begin(String backup) throws IOException {
    AtomicFile.writeSecret(source(), backup);
  }

  /** Returns the argument of {@link #begin} while a replacement is unfinished. */
  Optional<String> unfinishedSource() throws IOException {
    return Files.exists(source()) ? Optional.of(Files.readString(source())) : Optional.empty();
  }

  /** Deletes the new member, and keeps the record of {@link #begin}. */
  void clear() throws IOException {
    StoreDirectory.delete(unfinishedSource().isPresent() ? member() : directory());
  }

  void finish() throws IOException {
    Files.deleteIfExists(source());
    clear();
  }

  private Path source() {
    return directory().resolve("source");
  }
}

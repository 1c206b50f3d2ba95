package dev.keelson.orchestrator.pki;

import dev.keelson.base.file.AtomicFile;
import java.io.IOException;
import java.nio.file.Path;

/** A secret in a certificate directory, which several servers may share. */
public final class SharedSecretFile {
  private SharedSecretFile() {}

  /** Writes the file while holding the directory's lock. */
  public static void write(Path file, String text) throws IOException {
    try (var _ = DirectoryLock.acquire(file.toAbsolutePath().resolveSibling(""))) {
      AtomicFile.writeSecret(file, text);
    }
  }
}

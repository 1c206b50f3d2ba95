package dev.keelson.orchestrator.operations.certs;

import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Optional;

/**
 * A certificate in a file.
 *
 * @param expires empty if the file cannot be read
 * @param remedy how to replace it; empty if it renews itself
 * @param error why the file cannot be read; otherwise empty
 */
public record ListedCertificate(String name, Path file, Optional<Instant> expires, String remedy, String error) {
  @FunctionalInterface
  public interface Reader {
    X509Certificate read(Path file) throws IOException;
  }

  /** Reads a file. A failure is kept in {@code error}, so that one damaged file does not hide the others. */
  public static ListedCertificate read(String name, Path file, String remedy, Reader reader) {
    try {
      return new ListedCertificate(name, file, Optional.of(reader.read(file).getNotAfter().toInstant()), remedy, "");
    } catch (IOException unreadable) {
      return new ListedCertificate(name, file, Optional.empty(), remedy, String.valueOf(unreadable.getMessage()));
    }
  }

  public boolean renewsItself() {
    return remedy.isEmpty();
  }
}

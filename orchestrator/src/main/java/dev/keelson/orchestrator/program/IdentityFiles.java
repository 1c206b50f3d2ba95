package dev.keelson.orchestrator.program;

import dev.keelson.orchestrator.pki.Identity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Supplies the operator's key and certificate, whose files may be replaced while the server runs. Thread-safe. */
final class IdentityFiles implements Supplier<Identity> {
  private static final Logger LOG = LoggerFactory.getLogger(IdentityFiles.class);

  private final Path certificate;
  private final Path key;
  private volatile Identity current;

  IdentityFiles(Path certificate, Path key) throws IOException {
    this.certificate = certificate;
    this.key = key;
    this.current = Identity.read(certificate, key);
  }

  /** Rereads the files, and keeps the previous identity if that fails. */
  @Override
  public Identity get() {
    try {
      current = Identity.read(certificate, key);
    } catch (IOException unreadable) {
      LOG.warn("Failed to reload the certificate {}; keeping the previous one: {}", certificate,
          unreadable.getMessage());
    }
    return current;
  }
}

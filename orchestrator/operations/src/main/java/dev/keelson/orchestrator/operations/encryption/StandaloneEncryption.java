package dev.keelson.orchestrator.operations.encryption;

import dev.keelson.base.UserError;
import dev.keelson.base.worker.Wait;
import dev.keelson.orchestrator.encryption.Encryption;
import dev.keelson.orchestrator.encryption.EncryptionConfig;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.storage.ObjectStore;
import dev.keelson.serving.lifecycle.Closer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sets up encryption at rest for {@code keelson apiserver}, which knows nothing about other servers. */
public final class StandaloneEncryption {
  private static final Logger LOG = LoggerFactory.getLogger(StandaloneEncryption.class);
  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

  private StandaloneEncryption() {}

  /**
   * Returns the store for the API server. With a configuration, it waits until the store responds. Without one, the
   * server starts while the store is down, and requests for encrypted objects fail with the cause.
   *
   * @throws UserError if the store has objects whose key is missing
   */
  public static ObjectStore open(EncryptionFlags flags, Path certDir, ObjectStore raw, InstantSource clock,
      Closer closer) throws IOException, InterruptedException {
    var encryption = closer.add(new Encryption(raw, clock));
    encryption.use(flags.read(certDir));
    if (encryption.config().equals(EncryptionConfig.NONE)) {
      return encryption.store();
    }
    return Wait.forever().every(RETRY_DELAY).untilPresent(() -> {
      try {
        encryption.missingKey().ifPresent(message -> {
          throw new UserError(message);
        });
        flags.follow(encryption, _ -> {}, closer);
        return Optional.<ObjectStore>of(encryption.store());
      } catch (Refusal unavailable) {
        LOG.info("Waiting for the store: {}", unavailable.text());
        return Optional.<ObjectStore>empty();
      }
    }).orElseThrow();
  }
}

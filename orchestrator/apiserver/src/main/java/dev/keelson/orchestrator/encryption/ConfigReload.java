package dev.keelson.orchestrator.encryption;

import dev.keelson.base.UserError;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.status.Refusal;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reloads the EncryptionConfiguration on the worker "encryption-config". After a failure, the old one stays. */
public final class ConfigReload {
  private static final Logger LOG = LoggerFactory.getLogger(ConfigReload.class);

  private static final Duration PERIOD = Duration.ofSeconds(10);
  /** Longer, because each attempt reads all Secrets. */
  private static final Duration PERIOD_AFTER_FAILURE = Duration.ofMinutes(1);

  private final Path file;
  private final Encryption encryption;
  private final Consumer<EncryptionConfig> precondition;

  /** @param precondition throws a {@link Refusal} for a configuration that must not be used yet */
  public ConfigReload(Path file, Encryption encryption, Consumer<EncryptionConfig> precondition) {
    this.file = file;
    this.encryption = encryption;
    this.precondition = precondition;
  }

  /** Starts the worker; closing the result stops it. */
  public AutoCloseable start() {
    var worker = Workers.SYSTEM.named("encryption-config").firstAfter(PERIOD).retryAfter(PERIOD_AFTER_FAILURE)
        .start(() -> reload() ? Next.after(PERIOD) : Next.retry());
    return worker::cancel;
  }

  /** Returns whether the file is in use now. */
  boolean reload() {
    try {
      var config = EncryptionConfig.read(file);
      if (!config.equals(encryption.config())) {
        precondition.accept(config);
        encryption.useIfReadable(config);
        encryption.rewriteHistory();
        encryption.metrics().reloaded(true);
        LOG.info("Reloaded the encryption configuration from {}", file);
      }
      return true;
    } catch (IOException | UserError | Refusal failed) {
      encryption.metrics().reloaded(false);
      LOG.warn("Failed to reload the encryption configuration; keeping the previous one: {}", failed.getMessage());
      return false;
    }
  }
}

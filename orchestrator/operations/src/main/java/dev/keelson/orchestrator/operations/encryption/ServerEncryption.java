package dev.keelson.orchestrator.operations.encryption;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.base.Causes;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.encryption.Encryption;
import dev.keelson.orchestrator.encryption.EncryptionConfig;
import dev.keelson.orchestrator.operations.shared.KeyHandover;
import dev.keelson.orchestrator.operations.shared.Records;
import dev.keelson.orchestrator.server.page.ProgramRoutes;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.storage.ObjectStore;
import dev.keelson.serving.lifecycle.Closer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sets up encryption at rest for {@code keelson server}, with the operator's file or with keys that the cluster
 * manages. The starting thread opens it; afterwards request threads and the key handover call it. Thread-safe.
 */
public final class ServerEncryption implements AutoCloseable {
  /** GET counts the Secrets by the key that encrypts them. */
  public static final String STATUS_PATH = "/keelson/v1/encryption";
  /** POST takes a {@link KeyRotation.Progress}, does the next step, and returns the new one. */
  public static final String ROTATION_PATH = STATUS_PATH + "/rotation";

  private static final Logger LOG = LoggerFactory.getLogger(ServerEncryption.class);

  private final EncryptionFlags flags;
  private final Path certDir;
  private final ObjectStore raw;
  private final Supplier<Optional<String>> olderMember;
  private final Encryption encryption;
  private final Closer closer = new Closer();

  /** {@code olderMember} raises the cluster's data format, or returns a sentence about a member that prevents it. */
  public ServerEncryption(EncryptionFlags flags, Path certDir, ObjectStore raw, Supplier<Optional<String>> olderMember,
      InstantSource clock) {
    this.flags = flags;
    this.certDir = certDir;
    this.raw = raw;
    this.olderMember = olderMember;
    this.encryption = closer.add(new Encryption(raw, clock));
  }

  /**
   * Reads the configuration; call it after the server has caught up with the cluster's keys.
   *
   * @param keysAreLost whether to go on although a key is missing, so that the objects can be deleted
   * @throws Refusal if the failure is temporary, and the call should be retried
   */
  public void open(boolean keysAreLost) throws IOException {
    var config = flags.read(certDir);
    requireFormat(config);
    encryption.use(config);
    encryption.missingKey().ifPresent(message -> {
      if (!keysAreLost) {
        throw new UserError(message);
      }
      LOG.warn("Starting without an encryption key, because of --replace-cluster-keys: {}", message);
    });
  }

  /** An older server would take encrypted objects for damaged ones, and leave them out of lists. */
  private void requireFormat(EncryptionConfig config) {
    (config.encrypts() ? olderMember.get() : Optional.<String>empty()).ifPresent(message -> {
      throw Refusals.unavailable("objects cannot be encrypted yet: " + message);
    });
  }

  /** The store for the API server. */
  public ObjectStore store() {
    return encryption.store();
  }

  /** Adds the routes, and follows changes of the keys. Call it before the handover starts. */
  public void serve(ProgramRoutes routes, KeyHandover handover) {
    flags.follow(encryption, this::requireFormat, closer);
    if (flags.file == null) {
      handover.onChange(this::useManagedKeys);
    }
    var rotation = rotation(handover);
    routes.add("GET", STATUS_PATH, call -> reply(call, () -> Map.of(
        "rotating", flags.file == null && rotation.isUnfinished(),
        "secrets", rotation.countByKey().entrySet().stream()
            .collect(Collectors.toMap(count -> count.getKey().toString(), Map.Entry::getValue)))));
    routes.add("POST", ROTATION_PATH, call -> reply(call, () -> rotation.step(progress(call))));
  }

  KeyRotation rotation(KeyHandover handover) {
    return new KeyRotation(certDir, handover, raw, encryption, olderMember);
  }

  private void useManagedKeys() throws IOException {
    var config = flags.read(certDir);
    if (!config.equals(encryption.config())) {
      encryption.useIfReadable(config);
    }
  }

  private KeyRotation.Progress progress(ApiCall call) {
    if (flags.file != null) {
      throw Refusals.badRequest("this server's keys are in its own --encryption-provider-config: change them there");
    }
    return Records.decode(call.http().body(), KeyRotation.Progress.class).orElseThrow(
        () -> Refusals.badRequest("the request is malformed: use the same version of keelson as the server"));
  }

  /** Adds the keys for Secrets, by name, to the report of this server's member. */
  public void report(ObjectNode report) {
    var entry = report.putObject("encryption").put("managed", flags.file == null);
    var providers = entry.putArray("providers");
    encryption.prefixes("secrets").forEach(prefix -> providers.add(prefix.toString()));
  }

  private interface ResponseBody {
    Object get() throws IOException;
  }

  private static void reply(ApiCall call, ResponseBody body) {
    try {
      call.replyBytes(200, "application/json", Records.encode(body.get()));
    } catch (IOException | UserError failed) {
      throw Refusals.internal(Causes.of(failed));
    }
  }

  @Override
  public void close() {
    closer.close();
  }
}

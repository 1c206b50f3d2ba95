package dev.keelson.orchestrator.encryption;

import static java.util.Objects.requireNonNull;

import dev.keelson.base.UserError;
import dev.keelson.base.worker.Worker;
import dev.keelson.orchestrator.encryption.EncryptionConfig.Spec;
import dev.keelson.orchestrator.history.HistoryRewrite;
import dev.keelson.orchestrator.registry.ProtobufValues;
import dev.keelson.orchestrator.registry.ResourceKeys;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.storage.ObjectStore;
import dev.keelson.orchestrator.storage.Stored;
import dev.keelson.orchestrator.storage.TransformedStore;
import dev.keelson.orchestrator.storage.ValueTransformer;
import dev.keelson.serving.metrics.Family;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts and decrypts the stored objects for one API server. Until it is given a configuration, it writes plain text,
 * and refuses to read what is encrypted. Thread-safe: changes of the configuration hold this object's lock, while reads
 * and writes use an immutable snapshot of the providers.
 */
public final class Encryption implements AutoCloseable {
  private final ObjectStore raw;
  private final InstantSource clock;
  private final ResourceKeys resources = new ResourceKeys();
  private final SecureRandom random = new SecureRandom();
  private final EncryptionMetrics metrics;
  private final TransformedStore decrypted;
  private volatile Providers current;
  private volatile @Nullable Worker rewriting;

  public Encryption(ObjectStore raw, InstantSource clock) {
    this.raw = raw;
    this.clock = clock;
    this.metrics = new EncryptionMetrics(clock);
    this.current = start(EncryptionConfig.NONE, Map.of());
    this.decrypted = new TransformedStore(raw, new Current());
  }

  /** Returns a view of the store in which all values are decrypted JSON. */
  public ObjectStore store() {
    return new TransformedStore(decrypted, new ProtobufValues(resources));
  }

  public EncryptionConfig config() {
    return current.config();
  }

  /** Returns the prefixes of the keys that can decrypt a resource; the first key also encrypts. */
  public List<Prefix> prefixes(String resource) {
    var now = current;
    return now.config().of(resource).stream().map(spec -> requireNonNull(now.running().get(spec)).prefix()).toList();
  }

  /** Changes the configuration. When this returns, no write with the previous one is under way. */
  public synchronized void use(EncryptionConfig config) {
    replace(start(config, current.running()));
  }

  /**
   * Like {@link #use}, unless that would make objects unreadable.
   *
   * @throws UserError if a key is missing or a new KMS plugin fails; then nothing has changed
   */
  public synchronized void useIfReadable(EncryptionConfig config) {
    var next = start(config, current.running());
    try {
      next.kms().stream().filter(kms -> !current.kms().contains(kms)).flatMap(kms -> kms.problem().stream()).findFirst()
          .or(() -> KeyCoverage.missing(raw, next)).ifPresent(problem -> {
            throw new UserError(problem);
          });
    } catch (UserError | Refusal refused) {
      closeUnused(next, current);
      throw refused;
    }
    replace(next);
  }

  /** Returns an error message if the configuration lacks the key of a stored object. Store errors are thrown. */
  public Optional<String> missingKey() {
    return KeyCoverage.missing(raw, current);
  }

  /** Whether a configuration has the current write keys and decrypts all stored objects. Store errors are thrown. */
  public synchronized boolean isReadableWith(EncryptionConfig config) {
    var next = start(config, current.running());
    try {
      return current.config().providers().entrySet().stream()
          .allMatch(rule -> config.of(rule.getKey()).contains(rule.getValue().getFirst()))
          && KeyCoverage.missing(raw, next).isEmpty();
    } finally {
      closeUnused(next, current);
    }
  }

  /** Starts to re-encrypt the history of objects with the current keys, in the background. */
  public synchronized void rewriteHistory() {
    stopRewriting();
    if (!current.config().providers().isEmpty()) {
      rewriting = HistoryRewrite.start(decrypted);
    }
  }

  private void stopRewriting() {
    Optional.ofNullable(rewriting).ifPresent(Worker::cancel);
  }

  EncryptionMetrics metrics() {
    return metrics;
  }

  private void replace(Providers next) {
    var previous = current;
    current = next;
    decrypted.awaitWrites();
    closeUnused(previous, next);
  }

  private static void closeUnused(Providers old, Providers kept) {
    old.kms().stream().filter(kms -> !kept.kms().contains(kms)).forEach(KmsProvider::close);
  }

  /** Providers that have not changed keep their connection and their cache. */
  private Providers start(EncryptionConfig config, Map<Spec, Provider> before) {
    var running = new HashMap<Spec, Provider>(Map.of(new EncryptionConfig.Identity(), new IdentityProvider()));
    config.providers().values().stream().flatMap(List::stream).distinct()
        .forEach(spec -> running.put(spec, Optional.ofNullable(before.get(spec)).orElseGet(() -> start(spec))));
    return new Providers(config, Map.copyOf(running), resources, metrics);
  }

  private Provider start(Spec spec) {
    return switch (spec) {
      case EncryptionConfig.Identity _ -> new IdentityProvider();
      case EncryptionConfig.Key key -> new KeyProvider(key, random);
      case EncryptionConfig.Kms kms -> new KmsProvider(kms, metrics, clock, random);
    };
  }

  @Override
  public void close() {
    stopRewriting();
    current.kms().forEach(KmsProvider::close);
  }

  private final class Current implements ValueTransformer {
    @Override
    public Stored fromStore(Stored stored) {
      return current.fromStore(stored);
    }

    @Override
    public byte[] toStore(String key, byte[] value) {
      return current.toStore(key, value);
    }

    /** A server without a configuration cannot get a KMS provider later. */
    @Override
    public Map<String, BooleanSupplier> checks() {
      return current.config().providers().isEmpty() ? Map.of()
          : Map.of("kms-providers", () -> current.kms().stream().allMatch(kms -> kms.problem().isEmpty()));
    }

    @Override
    public List<Family> metrics() {
      return metrics.families();
    }
  }
}

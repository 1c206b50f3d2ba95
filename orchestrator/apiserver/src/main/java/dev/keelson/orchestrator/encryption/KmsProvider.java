package dev.keelson.orchestrator.encryption;

import static java.util.Objects.requireNonNull;

import dev.keelson.base.Uuids;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.storage.Stored;
import dev.keelson.orchestrator.storage.kms.Envelope;
import dev.keelson.orchestrator.storage.kms.KmsPlugin;
import dev.keelson.orchestrator.storage.kms.WrappedKey;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import javax.crypto.KDF;
import javax.crypto.spec.HKDFParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The provider {@code kms} (v2), with kube-apiserver's intervals. The plugin encrypts one random seed for each of its
 * key IDs; each value has its own key, derived from the seed. So writes never call the plugin, and reads call it once
 * for each seed.
 *
 * <p>Any thread may use it, and the worker "kms" checks the plugin regularly. The monitor guards {@code health}.
 */
final class KmsProvider implements Provider, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(KmsProvider.class);

  /** The length of a seed, of the random input stored with each value, and of the key derived from both. */
  private static final int SEED_BYTES = 32;
  private static final Duration POLL_HEALTHY = Duration.ofMinutes(1);
  private static final Duration POLL_FAILING = Duration.ofSeconds(10);
  private static final Duration HEALTHY_TTL = Duration.ofSeconds(20);
  private static final Duration FAILING_TTL = Duration.ofSeconds(3);
  /** Writes stop if the plugin has not confirmed its key ID for this long, because the key may have been replaced. */
  private static final Duration SEED_UNCONFIRMED_MAX = Duration.ofMinutes(3);
  private static final Duration CACHE_TTL = Duration.ofDays(1);
  /** Each start of a server adds a seed. */
  private static final int CACHED_SEEDS_MAX = 10_000;

  private final EncryptionConfig.Kms spec;
  private final KmsPlugin plugin;
  private final EncryptionMetrics metrics;
  private final InstantSource clock;
  private final SecureRandom random;
  private final Map<WrappedKey, Seed> cache = new ConcurrentHashMap<>();
  private final Worker poller;
  private volatile @Nullable Seed writeSeed;
  private Health health = new Health(Instant.MIN, Optional.empty());

  private static final class Seed {
    private final WrappedKey wrapped;
    private final byte[] secret;
    private final Instant since;

    Seed(WrappedKey wrapped, byte[] secret, Instant since) {
      this.wrapped = wrapped;
      this.secret = secret;
      this.since = since;
    }
  }

  private record Health(Instant checked, Optional<String> problem) {}

  /** Checks the plugin once before it returns. */
  KmsProvider(EncryptionConfig.Kms spec, EncryptionMetrics metrics, InstantSource clock, SecureRandom random) {
    this.spec = spec;
    this.metrics = metrics;
    this.clock = clock;
    this.random = random;
    this.plugin = new KmsPlugin(spec.socket(), spec.timeout(), method -> metrics.kmsCall(spec.name(), method));
    this.poller = Workers.SYSTEM.named("kms").firstAfter(poll()).start(() -> Next.after(poll()));
  }

  @Override
  public Prefix prefix() {
    return Prefix.of(spec);
  }

  @Override
  public byte[] encrypt(String key, byte[] plain) {
    if (!isConfirmed()) {
      problem().filter(_ -> !isConfirmed()).ifPresent(problem -> {
        throw Refusals.internal("failed to encrypt " + key + ": " + problem);
      });
    }
    var seed = requireNonNull(writeSeed);
    var info = randomBytes();
    return Envelope.encode(
        Prefix.concat(info, Aes.GCM.encrypt(derive(seed.secret, info), key, plain, random)), seed.wrapped);
  }

  private boolean isConfirmed() {
    var seed = writeSeed;
    return seed != null && isWithin(seed.since, SEED_UNCONFIRMED_MAX);
  }

  @Override
  public Optional<Stored> decrypt(Stored encrypted) {
    return Envelope.parse(encrypted.value()).flatMap(envelope -> {
      var wrapped = envelope.key();
      var seed = writeSeed;
      boolean isStale = !envelope.hasSeed() || (seed != null && !seed.wrapped.keyId().equals(wrapped.keyId()));
      return open(envelope, secret(wrapped, encrypted.key()), encrypted.key())
          .map(plain -> encrypted.with(plain, isStale));
    });
  }

  private static Optional<byte[]> open(Envelope envelope, byte[] secret, String key) {
    var data = envelope.data();
    if (!envelope.hasSeed()) {
      return secret.length == 0 ? Optional.empty() : Aes.GCM.decrypt(secret, key, data);
    }
    return data.length < SEED_BYTES || secret.length < SEED_BYTES ? Optional.empty() : Aes.GCM.decrypt(
        derive(secret, Arrays.copyOf(data, SEED_BYTES)), key, Arrays.copyOfRange(data, SEED_BYTES, data.length));
  }

  private byte[] secret(WrappedKey wrapped, String key) {
    var cached = cache.get(wrapped);
    if (cached != null && isWithin(cached.since, CACHE_TTL)) {
      return cached.secret;
    }
    metrics.cacheMiss();
    try {
      return remember(new Seed(wrapped, plugin.decrypt(wrapped, uid()), clock.instant())).secret;
    } catch (IOException failed) {
      throw Refusals.internal("failed to decrypt " + key + ": " + describe(failed) + " and has the key with the ID \""
          + wrapped.keyId() + "\"");
    }
  }

  private Seed remember(Seed seed) {
    cache.values().removeIf(old -> !isWithin(old.since, CACHE_TTL));
    if (cache.size() >= CACHED_SEEDS_MAX) {
      cache.clear();
    }
    cache.put(seed.wrapped, seed);
    metrics.cacheSize(spec.name(), cache.size());
    return seed;
  }

  /** Returns the plugin's error; empty if it is healthy. Calls the plugin unless the last result is recent. */
  synchronized Optional<String> problem() {
    var last = health;
    if (isWithin(last.checked(), last.problem().isEmpty() ? HEALTHY_TTL : FAILING_TTL)) {
      return last.problem();
    }
    var problem = Optional.<String>empty();
    try {
      confirm(plugin.status());
    } catch (IOException failed) {
      problem = Optional.of(describe(failed));
    }
    if (!problem.equals(last.problem())) {
      problem.ifPresentOrElse(text -> LOG.warn("Health check failed: {}", text),
          () -> LOG.info("The KMS plugin \"{}\" is healthy again", spec.name()));
    }
    health = new Health(clock.instant(), problem);
    return problem;
  }

  private void confirm(String keyId) throws IOException {
    var seed = writeSeed;
    if (seed != null && seed.wrapped.keyId().equals(keyId)) {
      writeSeed = remember(new Seed(seed.wrapped, seed.secret, clock.instant()));
      return;
    }
    var secret = randomBytes();
    var wrapped = plugin.encrypt(secret, uid());
    if (!wrapped.keyId().equals(keyId)) {
      throw new IOException("it encrypts with another key ID than its status reports");
    }
    writeSeed = remember(new Seed(wrapped, secret, clock.instant()));
    LOG.info("Using a new seed for the current key of the KMS plugin \"{}\"", spec.name());
  }

  /** Checks the plugin, and returns the delay before the next check. */
  private Duration poll() {
    return problem().isEmpty() ? POLL_HEALTHY : POLL_FAILING;
  }

  private String describe(IOException failed) {
    return "the KMS plugin \"" + spec.name() + "\" at " + spec.socket() + " failed (" + failed.getMessage()
        + "); check that it is running";
  }

  /** Whether less than {@code limit} has passed; false after the clock was set back. */
  private boolean isWithin(Instant since, Duration limit) {
    var now = clock.instant();
    return !now.isBefore(since) && now.minus(limit).isBefore(since);
  }

  private byte[] randomBytes() {
    var bytes = new byte[SEED_BYTES];
    random.nextBytes(bytes);
    return bytes;
  }

  private String uid() {
    return Uuids.random(random);
  }

  private static byte[] derive(byte[] seed, byte[] info) {
    try {
      return KDF.getInstance("HKDF-SHA256")
          .deriveData(HKDFParameterSpec.expandOnly(new SecretKeySpec(seed, "Generic"), info, SEED_BYTES));
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException("the Java runtime does not support HKDF", impossible);
    }
  }

  @Override
  public void close() {
    poller.cancel();
    plugin.close();
  }
}

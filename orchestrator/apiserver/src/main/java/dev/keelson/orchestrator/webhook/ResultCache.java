package dev.keelson.orchestrator.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.keelson.base.worker.Threads;
import dev.keelson.orchestrator.user.VerifiedCache;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;

/** A bounded cache of results that expire. Concurrent requests for one key share one computation. Thread-safe. */
public final class ResultCache<V> {
  private static final int ENTRIES_MAX = 8_192;

  private final InstantSource clock;
  private final VerifiedCache<Entry<V>> entries = new VerifiedCache<>(ENTRIES_MAX);
  private final Map<ByteBuffer, CompletableFuture<V>> pending = new ConcurrentHashMap<>();

  private record Entry<V>(V value, Instant from, Instant until) {}

  public ResultCache(InstantSource clock) {
    this.clock = clock;
  }

  /**
   * Returns the cached or computed result. An exception is not cached.
   *
   * @param key the cache key, of which only a digest is kept
   * @param compute runs on its own thread, so that one caller's timeout cannot fail it for others; must time out itself
   * @param lifetime gives the time to live of a result; zero prevents caching
   */
  public V get(String key, Supplier<V> compute, Function<V, Duration> lifetime) {
    var digest = VerifiedCache.key(key.getBytes(UTF_8));
    var now = clock.instant();
    var cached = entries.find(digest).filter(entry -> now.isBefore(entry.until) && !now.isBefore(entry.from));
    if (cached.isPresent()) {
      return cached.get().value;
    }
    var own = new CompletableFuture<V>();
    var other = pending.putIfAbsent(digest, own);
    if (other != null) {
      return await(other);
    }
    Threads.start("cached result", () -> {
      try {
        var value = compute.get();
        var ttl = lifetime.apply(value);
        if (ttl.isPositive()) {
          entries.put(digest, new Entry<>(value, now, now.plus(ttl)));
        }
        pending.remove(digest, own);
        own.complete(value);
      } catch (RuntimeException | Error failed) {
        pending.remove(digest, own);
        own.completeExceptionally(failed);
      }
    });
    return await(own);
  }

  /** Ignores interrupts: the caller keeps its flow-control seat, so computations never outnumber requests. */
  private V await(CompletableFuture<V> result) {
    try {
      return result.join();
    } catch (CompletionException failed) {
      throw failed.getCause() instanceof RuntimeException cause ? cause : failed;
    }
  }
}

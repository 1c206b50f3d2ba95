package dev.keelson.orchestrator.user;

import dev.keelson.base.Sha256;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A cache of verified credentials, keyed by their digest, so that response times reveal nothing about similar ones. It
 * has two generations: when the new one is full, it replaces the old one, and entries that nobody has used since are
 * dropped. Thread-safe.
 */
public final class VerifiedCache<V> {
  /** Enough for every kubelet and controller of a large cluster. */
  public static final int ENTRIES_MAX = 10_000;

  private record Halves<V>(Map<ByteBuffer, V> young, Map<ByteBuffer, V> old) {}

  private final int entriesMax;
  private final AtomicReference<Halves<V>> halves =
      new AtomicReference<>(new Halves<>(new ConcurrentHashMap<>(), Map.of()));

  public VerifiedCache(int entriesMax) {
    this.entriesMax = entriesMax;
  }

  public static ByteBuffer key(byte[] credential) {
    return ByteBuffer.wrap(Sha256.of(credential)).asReadOnlyBuffer();
  }

  public Optional<V> find(ByteBuffer key) {
    var now = halves.get();
    var young = now.young.get(key);
    if (young != null) {
      return Optional.of(young);
    }
    var old = Optional.ofNullable(now.old.get(key));
    old.ifPresent(value -> put(key, value));
    return old;
  }

  public void put(ByteBuffer key, V value) {
    var now = halves.get();
    if (now.young.size() >= entriesMax / 2) {
      halves.compareAndSet(now, new Halves<>(new ConcurrentHashMap<>(), now.young));
    }
    halves.get().young.put(key, value);
  }
}

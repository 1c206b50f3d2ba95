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

  private record Generations<V>(Map<ByteBuffer, V> young, Map<ByteBuffer, V> old) {}

  private final int entriesMax;
  private final AtomicReference<Generations<V>> generations =
      new AtomicReference<>(new Generations<>(new ConcurrentHashMap<>(), Map.of()));

  public VerifiedCache(int entriesMax) {
    this.entriesMax = entriesMax;
  }

  public static ByteBuffer key(byte[] credential) {
    return ByteBuffer.wrap(Sha256.of(credential)).asReadOnlyBuffer();
  }

  public Optional<V> find(ByteBuffer key) {
    var current = generations.get();
    var young = current.young.get(key);
    if (young != null) {
      return Optional.of(young);
    }
    var old = Optional.ofNullable(current.old.get(key));
    old.ifPresent(value -> put(key, value));
    return old;
  }

  public void put(ByteBuffer key, V value) {
    var current = generations.get();
    if (current.young.size() >= entriesMax / 2) {
      generations.compareAndSet(current, new Generations<>(new ConcurrentHashMap<>(), current.young));
    }
    generations.get().young.put(key, value);
  }
}

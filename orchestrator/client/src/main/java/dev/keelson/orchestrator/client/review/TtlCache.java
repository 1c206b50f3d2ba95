package dev.keelson.orchestrator.client.review;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Caches results for a limited time. Thread-safe. */
final class TtlCache<K, V> {
  /** Far above the usual number of clients. It bounds the memory if a client keeps sending new tokens. */
  private static final int ENTRIES_MAX = 1_000;

  private record Entry<V>(V value, Instant until) {}

  private final InstantSource clock;
  private final Map<K, Entry<V>> entries = new ConcurrentHashMap<>();

  TtlCache(InstantSource clock) {
    this.clock = clock;
  }

  Optional<V> find(K key) {
    return Optional.ofNullable(entries.get(key)).filter(this::isFresh).map(Entry::value);
  }

  private boolean isFresh(Entry<V> entry) {
    return clock.instant().isBefore(entry.until);
  }

  void clear() {
    entries.clear();
  }

  void put(K key, V result, Duration ttl) {
    if (entries.size() >= ENTRIES_MAX) {
      entries.values().removeIf(entry -> !isFresh(entry));
    }
    if (entries.size() >= ENTRIES_MAX) {
      entries.clear();
    }
    entries.put(key, new Entry<>(result, clock.instant().plus(ttl)));
  }
}

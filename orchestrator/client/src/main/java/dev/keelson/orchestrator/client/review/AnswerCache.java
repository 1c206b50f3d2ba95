package dev.keelson.orchestrator.client.review;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Caches results for a limited time. Thread-safe. */
final class AnswerCache<K, V> {
  /** Far above the usual number of clients. It bounds the memory if a client keeps sending new tokens. */
  private static final int ENTRIES_MAX = 1_000;

  private record Entry<V>(V value, Instant until) {}

  private final InstantSource clock;
  private final Map<K, Entry<V>> entries = new ConcurrentHashMap<>();

  AnswerCache(InstantSource clock) {
    this.clock = clock;
  }

  Optional<V> find(K question) {
    return Optional.ofNullable(entries.get(question)).filter(this::holds).map(Entry::value);
  }

  private boolean holds(Entry<V> entry) {
    return clock.instant().isBefore(entry.until);
  }

  void put(K question, V answer, Duration holds) {
    if (entries.size() >= ENTRIES_MAX) {
      entries.values().removeIf(entry -> !holds(entry));
    }
    if (entries.size() >= ENTRIES_MAX) {
      entries.clear();
    }
    entries.put(question, new Entry<>(answer, clock.instant().plus(holds)));
  }
}

package dev.keelson.orchestrator.cache.entry;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Consecutive entries, which snapshots share until one of them changes. Immutable, except for a cache. */
final class Chunk {
  /** Callers must not modify the array. */
  final Entry[] entries;
  private volatile @Nullable Hashes hashes;

  /** The hash of one field's value for each entry. */
  private static final class Hashes {
    final String field;
    final int[] values;

    Hashes(String field, Entry[] entries) {
      this.field = field;
      this.values =
          Arrays.stream(entries).mapToInt(entry -> IndexedValue.of(field, entry).value().hashCode()).toArray();
    }
  }

  /** Keeps the array without copying it. */
  Chunk(Entry[] entries) {
    this.entries = entries;
  }

  /**
   * Returns the first index from {@code from} on whose entry may have the value, or the length if there is none. It
   * compares hashes in one array, which is a hundred times as fast as visiting the entries, and costs writes nothing.
   */
  int candidate(IndexedValue wanted, int from) {
    Hashes known = hashes;
    if (known == null || !known.field.equals(wanted.field())) {
      known = new Hashes(wanted.field(), entries);
      hashes = known; // a race computes them twice, nothing else
    }
    int hash = wanted.value().hashCode();
    int at = from;
    while (at < entries.length && known.values[at] != hash) {
      at++;
    }
    return at;
  }
}

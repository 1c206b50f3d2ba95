package dev.keelson.store.mvcc;

import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.KeyRange;
import dev.keelson.store.model.Limits;
import dev.keelson.store.row.StateRow;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.SequencedSet;

/**
 * Caches the latest key counts of large ranges in one state of the store. A count at a revision never changes, so
 * writes invalidate nothing. Thread-safe.
 */
public final class RangeCountCache {
  /** The oldest first. */
  private final SequencedSet<Count> counts = new LinkedHashSet<>();

  /** {@code range} had this many keys at {@code revision}. */
  record Count(KeyRange range, long revision, long keys) {}

  /**
   * Returns the count that covers most of {@code range}, up to its end; among equals, the one nearest to
   * {@code revision}. Only counts from revision {@code first} to {@code last} are considered.
   */
  synchronized Optional<Count> within(KeyRange range, long revision, long first, long last) {
    return counts.stream()
        .filter(count -> count.revision() >= first && count.revision() <= last)
        .filter(count -> count.range().to().equals(range.to()) && range.contains(count.range().from()))
        .min(Comparator.<Count, Bytes>comparing(count -> count.range().from())
            .thenComparingLong(count -> Math.abs(count.revision() - revision)));
  }

  synchronized void add(Count count) {
    if (isWorthKeeping(count)) {
      counts.addLast(count);
      if (counts.size() > Limits.KNOWN_COUNTS_MAX) {
        counts.removeFirst();
      }
    }
  }

  synchronized void remove(Count count) {
    counts.remove(count);
  }

  /** An import from another etcd adds keys without leaving the first revision, so counts there do change. */
  private static boolean isWorthKeeping(Count count) {
    int bytes = count.range().from().size() + count.range().to().map(Bytes::size).orElse(0);
    return count.keys() >= Limits.KNOWN_COUNT_KEYS_MIN && bytes <= Limits.KNOWN_COUNT_BYTES_MAX
        && count.revision() > StateRow.INITIAL.revision();
  }
}

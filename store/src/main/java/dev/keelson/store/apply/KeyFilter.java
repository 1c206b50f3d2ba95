package dev.keelson.store.apply;

import dev.keelson.store.engine.RowReader;
import dev.keelson.store.engine.Rows;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.KeyRange;
import dev.keelson.store.row.RowKey;
import org.jspecify.annotations.Nullable;

/**
 * A Bloom filter of all keys, so that the put of a new key need not query the filter of each memtable and file. Only
 * the applying thread uses it, and must report every key that it creates.
 *
 * <p>It is built lazily. After enough lookups of absent keys, its memory is allocated. Each further such lookup adds a
 * few presence rows to it. A key that exists at the end of that scan was either scanned or reported. A full filter is
 * dropped, and rebuilt unless the store has too many keys.
 */
final class KeyFilter {
  /** A key sets four bits of one word. A full filter lets a fifth of the new keys through, a half full one 3 %. */
  private static final int KEYS_PER_WORD_MAX = 16;
  private static final int BITS_PER_KEY = 4;
  private static final int BIT_NUMBER_BITS = 6;
  private static final long GOLDEN_RATIO = 0x9e3779b97f4a7c15L;

  /** Sets how many misses come before the allocation, so that a store with few new keys saves the memory. */
  private static final int WORDS_PER_MISS = 64;

  /** The rows scanned for each miss, which take about as long as the lookup. */
  private static final int ROWS_PER_MISS = 16;

  /** Delays the next log entry by about a millisecond, plus the time to skip the tombstones between these rows. */
  private static final int ROWS_PER_STEP_MAX = 2_048;

  private final int size;
  private long @Nullable [] words;
  /** Where the scan continues; null when it is complete. */
  private @Nullable Bytes scanPosition;
  private long keys;
  private long misses;

  KeyFilter(long bytes) {
    this.size = Math.toIntExact(Math.max(1, bytes / Long.BYTES));
  }

  /** True if the key is certain not to exist. */
  boolean excludes(Bytes key) {
    if (words == null || scanPosition != null) {
      return false;
    }
    int hash = KeyHash.of(key);
    long bits = bits(hash);
    return (words[word(hash)] & bits) != bits;
  }

  void add(Bytes key) {
    if (words != null) {
      int hash = KeyHash.of(key);
      words[word(hash)] |= bits(hash);
      keys++;
    }
  }

  /** Counts the lookup of an absent key that the filter did not exclude. */
  void countMiss() {
    misses++;
  }

  /** Builds or drops the filter. Called between log entries, when {@code newest} shows every reported key. */
  void maintain(RowReader newest, long keyCount) {
    long capacity = (long) size * KEYS_PER_WORD_MAX;
    if (words == null) {
      if (misses > size / WORDS_PER_MISS && keyCount <= capacity / 2) {
        words = new long[size];
        scanPosition = Bytes.EMPTY;
        keys = 0;
        misses = 0;
      }
    } else if (keys > capacity) {
      words = null;
      misses = 0;
    } else if (scanPosition != null && misses > 0) {
      scanPosition = read(newest, scanPosition, Math.min(misses * ROWS_PER_MISS, ROWS_PER_STEP_MAX));
      misses = 0;
    }
  }

  /** Returns the first key that it did not add, or null at the end. */
  private @Nullable Bytes read(RowReader newest, Bytes from, long rowsMax) {
    try (Rows rows = newest.rows(RowKey.presence(from), RowKey.presenceEnd(KeyRange.ALL))) {
      for (long count = 0; rows.valid(); rows.next(), count++) {
        var key = Bytes.wrap(rows.key(1));
        if (count == rowsMax) {
          return key;
        }
        add(key);
      }
    }
    return null;
  }

  private int word(int hash) {
    return (int) ((Integer.toUnsignedLong(hash) * size) >>> Integer.SIZE);
  }

  private static long bits(int hash) {
    long mixed = hash * GOLDEN_RATIO;
    long bits = 0;
    for (int i = 1; i <= BITS_PER_KEY; i++) {
      bits |= 1L << (mixed >>> (Long.SIZE - i * BIT_NUMBER_BITS));
    }
    return bits;
  }
}

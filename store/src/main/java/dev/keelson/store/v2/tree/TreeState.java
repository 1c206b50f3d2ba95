package dev.keelson.store.v2.tree;

import dev.keelson.store.row.Numbers;
import dev.keelson.store.row.RowKey;
import dev.keelson.store.v2.TreeCounter;
import dev.keelson.store.v2.TreeStats;
import java.util.stream.LongStream;

/**
 * The tree's index and counters, which are stored in one row.
 *
 * @param index the index of the last change; 0 if there was none
 * @param stats the replicated counters; this member's gets and watchers are counted elsewhere
 */
public record TreeState(long index, TreeStats stats) {
  public static final TreeState INITIAL = new TreeState(0, TreeStats.NONE);

  private static final int NUMBERS = 1 + TreeCounter.values().length;

  /** How many events the history keeps, as etcd. */
  private static final int EVENTS_KEPT = 1_000;

  /** Returns the index of the oldest event in the history; 0 if there is none. */
  public long oldestIndex() {
    return Math.max(Math.min(1, index), index - EVENTS_KEPT + 1);
  }

  public static byte[] rowKey() {
    return RowKey.meta("tree");
  }

  byte[] encode() {
    return Numbers.encode(LongStream.concat(LongStream.of(index), stats.counts().stream().mapToLong(Long::longValue))
        .toArray());
  }

  public static TreeState decode(byte[] row) {
    long[] numbers = Numbers.decode(row, NUMBERS);
    return new TreeState(numbers[0], new TreeStats(LongStream.of(numbers).skip(1).boxed().toList()));
  }
}

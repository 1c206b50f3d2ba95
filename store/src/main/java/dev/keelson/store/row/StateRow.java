package dev.keelson.store.row;

import dev.keelson.store.command.LogPosition;

/**
 * The counters that every log entry changes, in one row that is written in the same batch as the entry's changes.
 *
 * @param revision the revision of the last change; 1 in a new store
 * @param compactedTo -1 before the first compaction
 * @param keyCount the number of existing keys
 */
public record StateRow(long revision, long compactedTo, long keyCount, LogPosition applied) {
  public static final StateRow INITIAL = new StateRow(1, -1, 0, LogPosition.START);

  private static final int FIELDS = 5;

  public static byte[] rowKey() {
    return RowKey.meta("state");
  }

  public byte[] encode() {
    return Numbers.encode(revision, compactedTo, keyCount, applied.term(), applied.index());
  }

  public static StateRow decode(byte[] row) {
    long[] numbers = Numbers.decode(row, FIELDS);
    return new StateRow(numbers[0], numbers[1], numbers[2], new LogPosition(numbers[3], numbers[4]));
  }
}

package dev.keelson.store.mvcc;

import dev.keelson.store.engine.RowReader;
import dev.keelson.store.engine.Rows;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.KeyRange;
import dev.keelson.store.row.RowKey;
import org.jspecify.annotations.Nullable;

/** The keys at the newest revision. Counting them does not read values. */
public final class NewestKeys implements KeySpace {
  private final RowReader reading;
  private final long keyCount;

  /** {@code keyCount} is the number of all keys, from the state row of the same reading. */
  public NewestKeys(RowReader reading, long keyCount) {
    this.reading = reading;
    this.keyCount = keyCount;
  }

  @Override
  public @Nullable Version get(Bytes key) {
    byte[] row = reading.get(RowKey.current(key));
    return row == null ? null : new Version(key, row);
  }

  @Override
  public Versions scan(KeyRange range) {
    return range.isSingle() ? new SingleVersion(get(range.from())) : new CurrentVersions(reading, range);
  }

  @Override
  public long count(KeyRange range) {
    if (range.isEmpty()) {
      return 0;
    }
    if (range.isAll()) {
      return keyCount;
    }
    if (range.isSingle()) {
      return reading.get(RowKey.presence(range.from())) == null ? 0 : 1;
    }
    long count = 0;
    try (Rows rows = reading.rows(RowKey.presence(range.from()), RowKey.presenceEnd(range))) {
      for (; rows.valid(); rows.next()) {
        count++;
      }
    }
    return count;
  }
}

package dev.keelson.store.mvcc;

import dev.keelson.store.engine.RowReader;
import dev.keelson.store.engine.Rows;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.KeyRange;
import dev.keelson.store.row.RowKey;
import org.jspecify.annotations.Nullable;

/**
 * The keys at an older revision, which must not be below the last compaction.
 *
 * <p>A key's version at revision r is its current one if that is not newer than r; otherwise the version that the first
 * change after r superseded, if that is not newer than r; otherwise the key did not exist. Each key comes either from
 * the current rows or from the history, so a range is a plain merge of the two.
 */
public final class OlderKeys implements KeySpace {
  private final RowReader reading;
  private final long revision;

  public OlderKeys(RowReader reading, long revision) {
    this.reading = reading;
    this.revision = revision;
  }

  @Override
  public @Nullable Version get(Bytes key) {
    byte[] row = reading.get(RowKey.current(key));
    if (row != null) {
      var current = new Version(key, row);
      if (current.modRevision() <= revision) {
        return current;
      }
    }
    try (Rows rows = reading.rows(RowKey.history(key, revision + 1, 0), RowKey.historyEnd(key))) {
      if (!rows.valid()) {
        return null;
      }
      var superseded = new Version(key, rows.value());
      return superseded.modRevision() <= revision ? superseded : null;
    }
  }

  @Override
  public Versions scan(KeyRange range) {
    if (range.isSingle()) {
      return new SingleVersion(get(range.from()));
    }
    return new MergedVersions(new CurrentVersions(reading, range), new SupersededVersions(reading, range, revision),
        revision);
  }
}

package dev.keelson.store.mvcc;

import dev.keelson.store.engine.RowReader;
import dev.keelson.store.engine.Rows;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.KeyRange;
import dev.keelson.store.row.RowKey;
import org.jspecify.annotations.Nullable;

/** Iterates over a range's superseded versions that are visible at a revision. One thread at a time uses it. */
final class SupersededVersions implements AutoCloseable {
  private final @Nullable Rows rows;
  private final long revision;
  /** The key of the row at the cursor; null at the end. */
  private @Nullable Bytes key;
  private long supersededAt;

  SupersededVersions(RowReader reading, KeyRange range, long revision) {
    this.revision = revision;
    rows = range.isEmpty() ? null
        : reading.rows(RowKey.historyStart(range.from()), RowKey.historyEnd(range));
    readKey();
  }

  /** Returns the next version with a key up to {@code last}, or null. A null {@code last} means no bound. */
  @Nullable Version nextUpTo(@Nullable Bytes last) {
    while (rows != null && key != null && (last == null || key.compareTo(last) <= 0)) {
      Version version = supersededAt > revision ? new Version(key, rows.value()) : null;
      rows.seek(version == null ? RowKey.history(key, revision + 1, 0) : RowKey.historyEnd(key));
      readKey();
      if (version != null && version.modRevision() <= revision) {
        return version;
      }
    }
    return null;
  }

  private void readKey() {
    if (rows == null || !rows.valid()) {
      key = null;
      return;
    }
    byte[] row = rows.key(0);
    key = RowKey.historyKey(row);
    supersededAt = RowKey.historyRevision(row);
  }

  @Override
  public void close() {
    if (rows != null) {
      rows.close();
    }
  }
}

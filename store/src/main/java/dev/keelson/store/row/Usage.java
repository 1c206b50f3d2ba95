package dev.keelson.store.row;

import dev.keelson.store.engine.Batch;
import dev.keelson.store.engine.Engine;
import dev.keelson.store.engine.RowReader;
import dev.keelson.store.engine.Rows;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.KeyRange;

/**
 * The two counters whose difference is the uncompressed size of keys, history and leases. RocksDB cannot tell that
 * size, because its files also contain rows that are overwritten or deleted. The applying thread counts what it adds,
 * and the compactor what it removes, each in its own row and in the same batch as the change.
 */
public final class Usage {
  public static final long LEASE_BYTES = 64;

  /** A version's key is in its own row, in its event and in its presence row. */
  private static final int KEY_COPIES = 3;
  private static final int VERSION_OVERHEAD_BYTES = 64;
  private static final byte[] ADDED = RowKey.meta("bytes-added");
  private static final byte[] REMOVED = RowKey.meta("bytes-removed");

  private Usage() {}

  /** Returns the size that a version adds from its put until it is compacted. */
  public static long ofVersion(Bytes key, byte[] row) {
    return ofVersion(key, row.length);
  }

  public static long ofVersion(Bytes key, int rowBytes) {
    return (long) KEY_COPIES * key.size() + rowBytes + VERSION_OVERHEAD_BYTES;
  }

  /**
   * Reads the counter of added bytes. Earlier releases do not keep it, so if it is outdated, all rows are measured
   * once. Nothing else may write meanwhile.
   */
  public static long added(Engine engine, StateRow state) {
    byte[] row = engine.newest().get(ADDED);
    long[] known = row == null ? null : Numbers.decode(row, 3);
    if (known != null && known[1] == state.revision() && known[2] == state.compactedTo()) {
      return known[0];
    }
    long added = measure(engine.newest()) + removed(engine.newest());
    try (var batch = new Batch()) {
      putAdded(batch, added, state);
      engine.write(batch);
    }
    return added;
  }

  public static void putAdded(Batch batch, long added, StateRow state) {
    batch.put(ADDED, Numbers.encode(added, state.revision(), state.compactedTo()));
  }

  public static long removed(RowReader reading) {
    byte[] row = reading.get(REMOVED);
    return row == null ? 0 : Numbers.decode(row, 1)[0];
  }

  public static void putRemoved(Batch batch, long removed) {
    batch.put(REMOVED, Numbers.encode(removed));
  }

  /** Reads all keys, history and leases. */
  public static long measure(RowReader reading) {
    long bytes = 0;
    try (Rows rows = reading.rows(RowKey.current(Bytes.EMPTY), RowKey.currentEnd(KeyRange.ALL))) {
      for (; rows.valid(); rows.next()) {
        bytes += ofVersion(Bytes.wrap(rows.key(1)), rows.value());
      }
    }
    try (Rows rows = reading.rows(RowKey.historyStart(Bytes.EMPTY), RowKey.historyEnd(KeyRange.ALL))) {
      for (; rows.valid(); rows.next()) {
        bytes += ofVersion(RowKey.historyKey(rows.key(0)), rows.value());
      }
    }
    try (Rows rows = reading.rows(RowKey.leaseStart(), RowKey.leaseEnd())) {
      for (; rows.valid(); rows.next()) {
        bytes += LEASE_BYTES;
      }
    }
    return bytes;
  }
}

package dev.keelson.store;

import dev.keelson.store.engine.Rows;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.KeyRange;
import dev.keelson.store.mvcc.Version;
import dev.keelson.store.row.RowKey;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * Computes the hash of the history up to a revision (HashKV). An instance lives for one call.
 *
 * <p>For each key, in key order, it includes every version that is visible at some revision between the last compaction
 * and the given one, together with the stamp of the change that superseded it, if that change was not later. Versions
 * superseded at or before the compaction are skipped even if their rows still exist. So members agree regardless of how
 * far physical compaction has come, and of whether one has applied more than the other.
 */
final class Hasher {
  private final long revision;
  private final long compactedTo;
  private final CRC32C crc = new CRC32C();
  private final ByteBuffer stamp = ByteBuffer.allocate(Long.BYTES + Integer.BYTES);

  private Hasher(long revision, long compactedTo) {
    this.revision = revision;
    this.compactedTo = compactedTo;
  }

  static int hash(StateImage image, long revision) {
    var hasher = new Hasher(revision, image.state().compactedTo());
    var reading = image.reading().uncached();
    try (Rows history = reading.rows(RowKey.historyStart(Bytes.EMPTY), RowKey.historyEnd(KeyRange.ALL));
        Rows current = reading.rows(RowKey.current(Bytes.EMPTY), RowKey.currentEnd(KeyRange.ALL))) {
      while (current.valid()) {
        Bytes key = Bytes.wrap(current.key(1));
        hasher.hashSuperseded(history, RowKey.historyEnd(key));
        hasher.hashCurrent(new Version(key, current.value()));
        current.next();
      }
      hasher.hashSuperseded(history, RowKey.historyEnd(KeyRange.ALL));
    }
    return (int) hasher.crc.getValue();
  }

  private void hashSuperseded(Rows history, byte[] end) {
    while (history.valid()) {
      byte[] row = history.key(0);
      if (Arrays.compareUnsigned(row, end) >= 0) {
        return;
      }
      long by = RowKey.historyRevision(row);
      if (by > compactedTo) {
        hashVersion(new Version(RowKey.historyKey(row), history.value()), by, RowKey.historySub(row));
      }
      history.next();
    }
  }

  private void hashCurrent(Version version) {
    hashVersion(version, Long.MAX_VALUE, 0);
  }

  private void hashVersion(Version version, long supersededBy, int sub) {
    if (version.modRevision() > revision) {
      return;
    }
    update(version.key().array());
    update(version.row());
    boolean later = supersededBy > revision;
    crc.update(stamp.clear().putLong(later ? 0 : supersededBy).putInt(later ? 0 : sub).flip());
  }

  /** Hashes a field with its length, so that different lists of fields never give the same bytes. */
  private void update(byte[] field) {
    crc.update(stamp.clear().putLong(field.length).flip());
    crc.update(field);
  }
}

package dev.keelson.store.engine;

import java.util.function.LongConsumer;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/** Rows to be written together, collected outside the Java heap. Used by one thread. */
public final class Batch implements AutoCloseable {
  /** What a batch may keep of its memory when it is cleared. */
  private static final long BYTES_KEPT_MAX = 4 << 20;

  private final LongConsumer grown;
  private WriteBatch rows = new WriteBatch();
  private long bytes;

  public Batch() {
    this(_ -> { });
  }

  /** @param grown called after each row with the bytes of all rows; may write and clear the batch */
  public Batch(LongConsumer grown) {
    this.grown = grown;
  }

  public void put(byte[] key, byte[] value) {
    try {
      rows.put(key, value);
      added(key.length + value.length);
    } catch (RocksDBException e) {
      throw misuse(e);
    }
  }

  public void delete(byte[] key) {
    try {
      rows.delete(key);
      added(key.length);
    } catch (RocksDBException e) {
      throw misuse(e);
    }
  }

  /** For a row that was put exactly once: the two annihilate each other as soon as they meet. */
  public void deleteOnlyVersion(byte[] key) {
    try {
      rows.singleDelete(key);
      added(key.length);
    } catch (RocksDBException e) {
      throw misuse(e);
    }
  }

  /** {@code from} included, {@code to} excluded. */
  public void deleteRange(byte[] from, byte[] to) {
    try {
      rows.deleteRange(from, to);
    } catch (RocksDBException e) {
      throw misuse(e);
    }
  }

  public void clear() {
    if (bytes > BYTES_KEPT_MAX) {
      rows.close();
      rows = new WriteBatch();
    } else {
      rows.clear();
    }
    bytes = 0;
  }

  @Override
  public void close() {
    rows.close();
  }

  private void added(int more) {
    bytes += more;
    grown.accept(bytes);
  }

  WriteBatch rows() {
    return rows;
  }

  /** A batch touches no disk: only its own limits, or a wrong use, make it fail. */
  private static IllegalStateException misuse(RocksDBException cause) {
    return new IllegalStateException("cannot add a row to a write batch: " + cause.getMessage(), cause);
  }
}

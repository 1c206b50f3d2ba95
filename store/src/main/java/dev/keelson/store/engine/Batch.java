package dev.keelson.store.engine;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongConsumer;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * Rows to be written together. Used by one thread, which must not change an array that it has passed in.
 *
 * <p>The latest rows wait on the heap and go to RocksDB in key order, so that each insert into the memtable starts its
 * search where the previous one ended. Changes of the same row keep their order, and a put that the next change of its
 * row replaces is left out. All earlier rows are outside the heap.
 */
public final class Batch implements AutoCloseable {
  /** The size above which clearing a batch also frees its native memory. */
  private static final long BYTES_KEPT_MAX = 4 << 20;

  static final int WAITING_ROWS_MAX = 4_096;
  private static final long WAITING_BYTES_MAX = 2 << 20;
  private static final byte[] NO_VALUE = new byte[0];

  private final LongConsumer onGrowth;
  private final List<Change> waiting = new ArrayList<>();
  private WriteBatch rows = new WriteBatch();
  private long waitingBytes;
  private long bytes;

  private enum Kind { PUT, DELETE, SINGLE_DELETE }

  /** @param head the first eight bytes of the key, which decide most comparisons */
  @SuppressWarnings("ArrayRecordComponent") // never compared for equality
  private record Change(Kind kind, long head, byte[] key, byte[] value) implements Comparable<Change> {
    @Override
    public int compareTo(Change other) {
      return head == other.head ? Arrays.compareUnsigned(key, other.key) : Long.compareUnsigned(head, other.head);
    }

    boolean isReplacedBy(Change next) {
      return kind == Kind.PUT && next.kind != Kind.SINGLE_DELETE && compareTo(next) == 0;
    }
  }

  public Batch() {
    this(_ -> { });
  }

  /** @param onGrowth called after each row with the bytes of all rows; may write and clear the batch */
  public Batch(LongConsumer onGrowth) {
    this.onGrowth = onGrowth;
  }

  public void put(byte[] key, byte[] value) {
    add(Kind.PUT, key, value);
  }

  public void delete(byte[] key) {
    add(Kind.DELETE, key, NO_VALUE);
  }

  /** Deletes a row that was put exactly once. RocksDB drops both the row and the tombstone when they meet. */
  public void deleteOnlyVersion(byte[] key) {
    add(Kind.SINGLE_DELETE, key, NO_VALUE);
  }

  /** Deletes the rows from {@code from} (included) to {@code to} (excluded). */
  public void deleteRange(byte[] from, byte[] to) {
    try {
      rows().deleteRange(from, to);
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
    waiting.clear();
    waitingBytes = 0;
    bytes = 0;
  }

  @Override
  public void close() {
    rows.close();
  }

  WriteBatch rows() {
    drainWaiting();
    return rows;
  }

  private void add(Kind kind, byte[] key, byte[] value) {
    waiting.add(new Change(kind, head(key), key, value));
    waitingBytes += key.length + value.length;
    bytes += key.length + value.length;
    if (waiting.size() >= WAITING_ROWS_MAX || waitingBytes >= WAITING_BYTES_MAX) {
      drainWaiting();
    }
    onGrowth.accept(bytes);
  }

  private void drainWaiting() {
    waiting.sort(null); // stable
    int count = waiting.size();
    for (int i = 0; i < count; i++) {
      Change change = waiting.get(i);
      if (i + 1 == count || !change.isReplacedBy(waiting.get(i + 1))) {
        addToNative(change);
      }
    }
    waiting.clear();
    waitingBytes = 0;
  }

  private void addToNative(Change change) {
    try {
      switch (change.kind) {
        case PUT -> rows.put(change.key, change.value);
        case DELETE -> rows.delete(change.key);
        case SINGLE_DELETE -> rows.singleDelete(change.key);
      }
    } catch (RocksDBException e) {
      throw misuse(e);
    }
  }

  private static long head(byte[] key) {
    long head = 0;
    for (int i = 0; i < Long.BYTES; i++) {
      head = head << Byte.SIZE | (i < key.length ? key[i] & 0xff : 0);
    }
    return head;
  }

  /** A batch touches no disk: only its own limits, or a wrong use, make it fail. */
  private static IllegalStateException misuse(RocksDBException cause) {
    return new IllegalStateException("cannot add a row to a write batch: " + cause.getMessage(), cause);
  }
}

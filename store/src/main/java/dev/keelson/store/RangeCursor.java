package dev.keelson.store;

import dev.keelson.store.model.KeyValue;
import java.util.Optional;

/** Iterates over the rows of a large range, all from the same state. One thread at a time uses it. */
public interface RangeCursor extends AutoCloseable {
  /**
   * The totals, which are known before the rows are read.
   *
   * @param revision the store's revision at the time of the read
   * @param count as {@link dev.keelson.store.command.RangeResult#count}
   * @param wireBytes the encoded size of all rows as elements of {@code repeated mvccpb.KeyValue kvs = 2}: tag, length
   *     and body
   */
  record Summary(long revision, long count, boolean more, long wireBytes) {}

  Summary summary();

  /** Returns the next row; empty after the last one. Rows and {@link Summary#wireBytes} agree exactly. */
  Optional<KeyValue> next();

  @Override
  void close();
}

package dev.keelson.store;

import dev.keelson.store.command.RangeQuery;
import dev.keelson.store.command.RangeResult;
import dev.keelson.store.command.Refusal;
import dev.keelson.store.model.KeyValue;
import dev.keelson.store.model.StoreFailure;
import dev.keelson.store.mvcc.KeyOrderScan;
import dev.keelson.store.mvcc.KeySpace;
import dev.keelson.store.mvcc.RangeExecutor;
import dev.keelson.store.mvcc.SortedRows;
import dev.keelson.store.mvcc.Version;
import java.util.Iterator;
import java.util.Optional;

/**
 * A large range whose rows are not sorted by key. It keeps the sorted keys in memory and reads the values while the
 * result is sent. It holds its image open until it is closed. One thread at a time uses it.
 */
final class SortedRange implements RangeCursor {
  private final Image image;
  private final KeySpace keys;
  private final RangeQuery query;
  private final Summary summary;
  private final Iterator<KeyValue> rows;
  private final boolean withoutValues;
  private final SortingSpace.Share share;
  private boolean closed;

  private SortedRange(Image image, KeySpace keys, RangeQuery query, Summary summary, SortedRows rows,
      SortingSpace.Share share) {
    this.image = image;
    this.keys = keys;
    this.query = query;
    this.summary = summary;
    this.rows = rows.inOrder().iterator();
    this.withoutValues = rows.hasNoValues();
    this.share = share;
  }

  /** Answers the query in memory or with a cursor. The caller must hold a reference to {@code image}. */
  static RangeAnswer answer(Image image, KeySpace keys, RangeQuery query, long heldBytesMax) {
    SortingSpace.Share share = image.live().sorting().share();
    RangeAnswer answer = null;
    try {
      answer = answer(image, keys, query, heldBytesMax, share);
      return answer;
    } finally {
      if (!(answer instanceof RangeAnswer.Streamed)) {
        share.close();
      }
    }
  }

  private static RangeAnswer answer(
      Image image, KeySpace keys, RangeQuery query, long heldBytesMax, SortingSpace.Share share) {
    try (var pass = new KeyOrderScan(keys, query, RangeExecutor.fetchMax(query))) {
      var rows = new SortedRows(query, heldBytesMax);
      for (KeyValue kv = pass.next(); kv != null; kv = pass.next()) {
        rows.add(kv);
        if (!share.resize(rows.heldBytes())) {
          return new RangeAnswer.Refused(new Refusal.TooMuchToSort());
        }
      }
      long revision = image.state().revision();
      if (rows.wireBytes() <= heldBytesMax && !rows.hasNoValues()) {
        var shown = rows.inOrder().stream().map(kv -> RangeExecutor.shown(query, kv)).toList();
        return new RangeAnswer.Held(new RangeResult(revision, shown, rows.dropped(), pass.count()));
      }
      if (!image.hold()) {
        throw new IllegalStateException("the view is closed");
      }
      var summary = new Summary(revision, pass.count(), rows.dropped(), rows.wireBytes());
      return new RangeAnswer.Streamed(new SortedRange(image, keys, query, summary, rows, share));
    }
  }

  @Override
  public Summary summary() {
    return summary;
  }

  @Override
  public Optional<KeyValue> next() {
    if (closed) {
      throw new IllegalStateException("the cursor is closed");
    }
    return rows.hasNext() ? Optional.of(RangeExecutor.shown(query, whole(rows.next()))) : Optional.empty();
  }

  private KeyValue whole(KeyValue row) {
    if (!withoutValues || query.keysOnly()) {
      return row;
    }
    Version version = keys.get(row.key());
    if (version == null) {
      throw new StoreFailure("key " + row.key() + " disappeared during a sorted read: the store is damaged");
    }
    return version.kv();
  }

  @Override
  public void close() {
    if (!closed) {
      closed = true;
      share.close();
      image.release();
    }
  }
}

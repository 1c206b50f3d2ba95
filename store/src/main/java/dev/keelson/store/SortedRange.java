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
  private final StateImage image;
  private final KeySpace keys;
  private final RangeQuery query;
  private final Summary summary;
  private final Iterator<KeyValue> rows;
  private final boolean withoutValues;
  private final SortMemoryBudget.Share share;
  private boolean closed;

  private SortedRange(StateImage image, KeySpace keys, RangeQuery query, Summary summary, SortedRows rows,
      SortMemoryBudget.Share share) {
    this.image = image;
    this.keys = keys;
    this.query = query;
    this.summary = summary;
    this.rows = rows.inOrder().iterator();
    this.withoutValues = rows.hasNoValues();
    this.share = share;
  }

  /** Answers the query in memory or with a cursor. The caller must hold a reference to {@code image}. */
  static RangeOutcome read(StateImage image, KeySpace keys, RangeQuery query, long heldBytesMax) {
    SortMemoryBudget.Share share = image.live().sorting().share();
    RangeOutcome outcome = null;
    try {
      outcome = read(image, keys, query, heldBytesMax, share);
      return outcome;
    } finally {
      if (!(outcome instanceof RangeOutcome.Streamed)) {
        share.close();
      }
    }
  }

  private static RangeOutcome read(
      StateImage image, KeySpace keys, RangeQuery query, long heldBytesMax, SortMemoryBudget.Share share) {
    try (var scan = new KeyOrderScan(keys, query, RangeExecutor.fetchMax(query))) {
      var rows = new SortedRows(query, heldBytesMax);
      for (KeyValue kv = scan.next(); kv != null; kv = scan.next()) {
        rows.add(kv);
        if (!share.resize(rows.heldBytes())) {
          return new RangeOutcome.Refused(new Refusal.TooMuchToSort());
        }
      }
      long revision = image.state().revision();
      if (rows.wireBytes() <= heldBytesMax && !rows.hasNoValues()) {
        var shown = rows.inOrder().stream().map(kv -> RangeExecutor.project(query, kv)).toList();
        return new RangeOutcome.Held(new RangeResult(revision, shown, rows.dropped(), scan.count()));
      }
      if (!image.retain()) {
        throw new IllegalStateException("the view is closed");
      }
      var summary = new Summary(revision, scan.count(), rows.dropped(), rows.wireBytes());
      return new RangeOutcome.Streamed(new SortedRange(image, keys, query, summary, rows, share));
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
    return rows.hasNext() ? Optional.of(RangeExecutor.project(query, withValue(rows.next()))) : Optional.empty();
  }

  private KeyValue withValue(KeyValue row) {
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

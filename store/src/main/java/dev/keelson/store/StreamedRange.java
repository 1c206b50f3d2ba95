package dev.keelson.store;

import dev.keelson.store.command.RangeQuery;
import dev.keelson.store.model.KeyValue;
import dev.keelson.store.mvcc.KeyOrderScan;
import dev.keelson.store.mvcc.KeySpace;
import dev.keelson.store.mvcc.RangeExecutor;
import java.util.Optional;

/** A range that is read while it is sent. It holds its image open until it is closed. One thread at a time uses it. */
final class StreamedRange implements RangeCursor {
  private final StateImage image;
  private final RangeQuery query;
  private final Summary summary;
  private final KeyOrderScan scan;
  private boolean closed;

  private StreamedRange(StateImage image, KeySpace keys, RangeQuery query, Summary summary) {
    this.image = image;
    this.query = query;
    this.summary = summary;
    this.scan = new KeyOrderScan(keys, query, query.limit());
  }

  /** The caller must hold a reference to {@code image}. */
  static StreamedRange start(StateImage image, KeySpace keys, RangeQuery query, Summary summary) {
    if (!image.retain()) {
      throw new IllegalStateException("the view is closed");
    }
    return new StreamedRange(image, keys, query, summary);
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
    return Optional.ofNullable(scan.next()).map(kv -> RangeExecutor.project(query, kv));
  }

  @Override
  public void close() {
    if (closed) {
      return;
    }
    closed = true;
    scan.close();
    image.release();
  }
}

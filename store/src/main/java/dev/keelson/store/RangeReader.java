package dev.keelson.store;

import dev.keelson.store.command.RangeQuery;
import dev.keelson.store.command.RangeResult;
import dev.keelson.store.command.Refusal;
import dev.keelson.store.model.KeyValue;
import dev.keelson.store.model.Varint;
import dev.keelson.store.mvcc.KeyOrderScan;
import dev.keelson.store.mvcc.KeySpace;
import dev.keelson.store.mvcc.RangeExecutor;
import dev.keelson.store.mvcc.ResultBudget;
import java.util.ArrayList;
import java.util.Optional;

/** Answers range requests on an image: in memory up to a given size, larger ones as a cursor. */
final class RangeReader {
  private RangeReader() {}

  static RangeOutcome read(StateImage image, RangeQuery query, long heldBytesMax) {
    long current = image.state().revision();
    var refusal = refusal(image, query);
    if (refusal.isPresent()) {
      return new RangeOutcome.Refused(refusal.get());
    }
    KeySpace keys = image.keysAt(query.revision());
    if (query.countOnly()) {
      return new RangeOutcome.Held(RangeExecutor.executeInMemory(keys, query, current, new ResultBudget()));
    }
    return RangeExecutor.inKeyOrder(query)
        ? inKeyOrder(image, keys, query, heldBytesMax)
        : SortedRange.read(image, keys, query, heldBytesMax);
  }

  /** See {@link View#page}. */
  static RangeOutcome page(StateImage image, RangeQuery query, long bytesMax) {
    var refusal = refusal(image, query);
    if (refusal.isPresent()) {
      return new RangeOutcome.Refused(refusal.get());
    }
    var rows = new ArrayList<KeyValue>();
    long wireBytes = 0;
    try (var scan = new KeyOrderScan(image.keysAt(query.revision()), query, query.limit())) {
      KeyValue kv = scan.next();
      for (; kv != null; kv = scan.next()) {
        KeyValue projected = RangeExecutor.project(query, kv);
        wireBytes += wireBytes(projected);
        if (wireBytes > bytesMax && !rows.isEmpty()) {
          break;
        }
        rows.add(projected);
      }
      boolean more = kv != null || scan.more();
      return new RangeOutcome.Held(new RangeResult(image.state().revision(), rows, more, rows.size()));
    }
  }

  private static Optional<Refusal> refusal(StateImage image, RangeQuery query) {
    return query.revision() > 0
        ? RangeExecutor.refusal(query.revision(), image.state().revision(), image.state().compactedTo())
        : Optional.empty();
  }

  /** Collects rows up to the size limit. A larger range is only measured, and then streamed in a second pass. */
  private static RangeOutcome inKeyOrder(StateImage image, KeySpace keys, RangeQuery query, long heldBytesMax) {
    var held = new ArrayList<KeyValue>();
    long wireBytes = 0;
    try (var scan = new KeyOrderScan(keys, query, query.limit())) {
      for (KeyValue kv = scan.next(); kv != null; kv = scan.next()) {
        KeyValue projected = RangeExecutor.project(query, kv);
        wireBytes += wireBytes(projected);
        if (wireBytes <= heldBytesMax) {
          held.add(projected);
        } else {
          held.clear();
        }
      }
      long current = image.state().revision();
      if (wireBytes <= heldBytesMax) {
        return new RangeOutcome.Held(new RangeResult(current, held, scan.more(), scan.count()));
      }
      var summary = new RangeCursor.Summary(current, scan.count(), scan.more(), wireBytes);
      return new RangeOutcome.Streamed(StreamedRange.start(image, keys, query, summary));
    }
  }

  /** Returns the size of tag, length and body of an element of {@code repeated mvccpb.KeyValue kvs = 2}. */
  private static int wireBytes(KeyValue kv) {
    int body = kv.wireSize();
    return 1 + Varint.size(body) + body;
  }
}

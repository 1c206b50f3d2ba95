package dev.keelson.store;

import dev.keelson.store.engine.Batch;
import dev.keelson.store.engine.Engine;
import dev.keelson.store.engine.Rows;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.KeyRange;
import dev.keelson.store.row.EventRow;
import dev.keelson.store.row.RowKey;

/** The rows that there really are, beneath what a view shows. */
final class Rowset {
  private Rowset() {}

  static int history(View view) {
    return count(view, RowKey.historyStart(Bytes.EMPTY), RowKey.historyEnd(KeyRange.ALL));
  }

  static int events(View view) {
    return count(view, RowKey.event(0, 0), RowKey.event(Long.MAX_VALUE, 0));
  }

  /** Rewrites the events so far as earlier releases wrote them: without the size of the superseded version. */
  static void dropSizesFromEvents(Store store) throws InterruptedException {
    store.awaitPhysicalCompaction();
    try (View view = store.view(); var batch = new Batch()) {
      Engine engine = view.image().live().engine();
      try (Rows rows = engine.newest().rows(RowKey.event(0, 0), RowKey.event(Long.MAX_VALUE, 0))) {
        for (; rows.valid(); rows.next()) {
          var event = EventRow.decode(rows.key(0), rows.value());
          batch.delete(rows.key(0));
          batch.put(RowKey.event(event.revision(), event.sub()), rows.value());
        }
      }
      engine.write(batch);
    }
  }

  private static int count(View view, byte[] from, byte[] to) {
    int count = 0;
    try (Rows rows = view.image().reading().rows(from, to)) {
      for (; rows.valid(); rows.next()) {
        count++;
      }
    }
    return count;
  }
}

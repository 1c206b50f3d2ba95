package dev.keelson.store.compaction;

import dev.keelson.store.engine.Batch;
import dev.keelson.store.engine.Engine;
import dev.keelson.store.engine.Rows;
import dev.keelson.store.model.Limits;
import dev.keelson.store.row.EventRow;
import dev.keelson.store.row.Numbers;
import dev.keelson.store.row.RowKey;
import dev.keelson.store.row.Usage;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Runs physical compaction in bounded steps, on the worker "store-compactor".
 *
 * <p>Every history row was written together with an event under the same stamp, so the events up to R name exactly the
 * history rows that compaction to R removes: there is nothing to search for, and no row of an unchanged key is read.
 * When all events up to R have been processed, those below R are deleted as one range. Those at R stay, because a watch
 * may start at R. The progress is a row of the same batch, so a restart continues from there.
 */
final class CompactionStep {
  private final Engine engine;
  private final AtomicLong removedBytes;

  CompactionStep(Engine engine) {
    this.engine = engine;
    this.removedBytes = new AtomicLong(Usage.removed(engine.newest()));
  }

  /** Returns the removed bytes of {@link Usage}. Thread-safe. */
  long removedBytes() {
    return removedBytes.get();
  }

  /** Returns the last revision that is physically compacted. */
  long done() {
    return progress().done;
  }

  /** Compacts a limited number of revisions towards {@code goal}. */
  void run(long goal) {
    Progress from = progress();
    try (var batch = new Batch()) {
      Progress next = walk(from, goal, batch);
      if (next.done == goal) {
        batch.deleteRange(RowKey.event(0, 0), RowKey.event(goal, 0));
      }
      batch.put(Progress.ROW_KEY, next.encode());
      Usage.putRemoved(batch, removedBytes.get());
      engine.write(batch);
    }
  }

  private Progress walk(Progress from, long goal, Batch batch) {
    int walked = 0;
    try (Rows rows = engine.newest().rows(RowKey.event(from.revision, from.sub), RowKey.event(goal + 1, 0))) {
      for (; rows.valid(); rows.next()) {
        byte[] eventKey = rows.key(0);
        var event = EventRow.decode(eventKey, rows.value());
        if (walked == Limits.COMPACTION_EVENTS_PER_STEP) {
          return new Progress(from.done, event.revision(), event.sub());
        }
        walked++;
        if (event.kind() != EventRow.Kind.CREATED) {
          remove(event, RowKey.eventSupersededBytes(eventKey), batch);
        }
      }
    }
    return new Progress(goal, goal + 1, 0);
  }

  /** The history row is only read if an earlier release wrote the event, without the size that the quota needs. */
  private void remove(EventRow event, OptionalInt rowBytes, Batch batch) {
    byte[] rowKey = RowKey.history(event.key(), event.revision(), event.sub());
    if (rowBytes.isPresent()) {
      removedBytes.addAndGet(Usage.ofVersion(event.key(), rowBytes.getAsInt()));
    } else {
      byte[] row = engine.newest().get(rowKey);
      if (row != null) {
        removedBytes.addAndGet(Usage.ofVersion(event.key(), row));
      }
    }
    batch.deleteOnlyVersion(rowKey);
  }

  private Progress progress() {
    byte[] row = engine.newest().get(Progress.ROW_KEY);
    return row == null ? Progress.NONE : Progress.decode(row);
  }

  /** {@code revision} and {@code sub} name the next event to walk. */
  private record Progress(long done, long revision, int sub) {
    static final byte[] ROW_KEY = RowKey.meta("compaction");
    static final Progress NONE = new Progress(-1, 0, 0);

    byte[] encode() {
      return Numbers.encode(done, revision, sub);
    }

    static Progress decode(byte[] row) {
      long[] numbers = Numbers.decode(row, 3);
      return new Progress(numbers[0], numbers[1], (int) numbers[2]);
    }
  }
}

package dev.keelson.store.watch;

import dev.keelson.store.model.Event;
import dev.keelson.store.watch.event.EventBatch;
import java.util.ArrayList;
import java.util.List;

/** Cuts a run of events into batches of whole revisions. Only the hub's loop calls it. */
final class BatchCutter {
  private final List<EventBatch> cut = new ArrayList<>();
  private final List<Event> open = new ArrayList<>();
  private long openRevision;
  private int openBytes;

  /** Events must be added in the order of their revisions. */
  void add(long revision, Event event) {
    if (revision != openRevision && full()) {
      close();
    }
    openRevision = revision;
    openBytes += EventBatch.elementSize(event);
    open.add(event);
  }

  /** Whether the open batch is full, so that the next revision starts a new one. */
  boolean full() {
    return openBytes >= Limits.BATCH_BYTES;
  }

  boolean isEmpty() {
    return open.isEmpty() && cut.isEmpty();
  }

  /** Returns all batches, encoded, and starts with an empty batch. */
  List<EventBatch> take() {
    close();
    var taken = List.copyOf(cut);
    cut.clear();
    return taken;
  }

  private void close() {
    if (!open.isEmpty()) {
      cut.add(EventBatch.of(open));
      open.clear();
      openBytes = 0;
    }
  }
}

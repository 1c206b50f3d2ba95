package dev.keelson.store.watch.event;

import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.Event;
import dev.keelson.store.model.KeyRange;
import java.util.Optional;

/** Which events a watcher wants, and in which form. Watchers with the same selection share their batches. */
public record EventSelection(KeyRange range, boolean previous, boolean puts, boolean deletes) {
  public static EventSelection of(WatchRequest request) {
    return new EventSelection(request.range(), request.previous(), request.puts(), request.deletes());
  }

  public boolean accepts(Event.Kind kind) {
    return switch (kind) {
      case PUT -> puts;
      case DELETE -> deletes;
    };
  }

  public boolean accepts(Event event) {
    return accepts(event.kind(), event.kv().key());
  }

  public boolean accepts(Event.Kind kind, Bytes key) {
    return accepts(kind) && range.contains(key);
  }

  /** Drops the event's previous version, unless it is wanted and {@code revision - 1} is not compacted. */
  public Event project(Event event, long revision, long compactedTo) {
    if (event.previous().isEmpty() || (previous && revision - 1 >= compactedTo)) {
      return event;
    }
    return new Event(event.kind(), event.kv(), Optional.empty());
  }
}

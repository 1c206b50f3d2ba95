package dev.keelson.orchestrator.storage;

import java.util.List;

/** An event of a {@link StoreWatch}. Compacted and Broken end the watch. */
public sealed interface StoreChange {
  /** One or several whole revisions, in order; at least one event. */
  record Events(List<Event> events) implements StoreChange {
    public Events {
      events = List.copyOf(events);
    }
  }

  /** Everything up to {@code revision} has been delivered. */
  record Progress(long revision) implements StoreChange {}

  /** The history up to {@code to} has been compacted, so the reader must list again. */
  record Compacted(long to) implements StoreChange {}

  /** The connection to the store is lost. The reader may watch again from its last revision. */
  record Broken(String why) implements StoreChange {}

  sealed interface Event {
    String key();

    long revision();
  }

  /** A create or an update. */
  record Put(Stored object) implements Event {
    @Override
    public String key() {
      return object.key();
    }

    @Override
    public long revision() {
      return object.revision();
    }
  }

  record Deletion(String key, long revision) implements Event {}
}

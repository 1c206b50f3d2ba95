package dev.keelson.api.etcd.local;

import java.util.List;

/** An event of a {@link LocalWatch}. Nothing follows {@link Compacted} or {@link Closed}. */
public sealed interface LocalChange {
  /** Events of whole revisions, in order. Everything up to {@code revision} has been delivered. */
  record Events(long revision, List<LocalEvent> events) implements LocalChange {
    public Events {
      events = List.copyOf(events);
    }
  }

  /** No new events; everything up to {@code revision} has been delivered. */
  record Progress(long revision) implements LocalChange {}

  /** The history that the watch needs next is gone. */
  record Compacted(long compactedTo) implements LocalChange {}

  record Closed() implements LocalChange {}

  /** A key was put or deleted. The row of a deletion has only the key and the revision. */
  record LocalEvent(boolean deletion, LocalRow row) {}
}

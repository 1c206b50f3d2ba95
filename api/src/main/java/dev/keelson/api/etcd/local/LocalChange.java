package dev.keelson.api.etcd.local;

import java.util.List;

/**
 * An event of a {@link LocalWatch}.
 *
 * <p>After {@link Compacted} or {@link Closed} nothing follows.
 */
public sealed interface LocalChange {
  /**
   * Events of whole revisions, in order.
   *
   * @param revision everything up to it has been delivered
   */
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

  /**
   * A key was put or deleted.
   *
   * @param row the new version; a deletion has only the key and the revision
   */
  record LocalEvent(boolean deletion, LocalRow row) {}
}

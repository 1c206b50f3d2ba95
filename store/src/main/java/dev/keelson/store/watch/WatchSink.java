package dev.keelson.store.watch;

import dev.keelson.store.watch.event.EventBatch;

/** One client stream, which carries many watchers. Called by the hub's loop only; must not block. */
public interface WatchSink {
  /** The watcher was created. This precedes all other calls for it. */
  void created(long watchId, long revision);

  /**
   * Offers events in order.
   *
   * @param revision the revision for the response header, at least that of the last event
   * @return false if the stream has too many unsent events: nothing was taken, and the stream calls
   *     {@link WatchHub#drained} when it can take more
   */
  boolean events(long watchId, long revision, EventBatch batch);

  /** The watcher has everything up to {@code revision}. A {@code watchId} of -1 means all watchers. */
  void progress(long watchId, long revision);

  /** History that the watcher needs is gone. It gets nothing more. */
  void compacted(long watchId, long compactedTo);

  /** The watcher was cancelled at the client's request. It gets nothing more. */
  void cancelled(long watchId, long revision);

  /** Describes the client for operators; empty if it is unknown. */
  default String client() {
    return "";
  }
}

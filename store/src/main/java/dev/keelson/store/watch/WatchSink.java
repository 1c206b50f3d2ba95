package dev.keelson.store.watch;

import dev.keelson.store.watch.event.EventBatch;

/** One client stream, which carries many watchers. Called by the hub's loop only; must not block. */
public interface WatchSink {
  /** The watcher exists. Comes before anything else of that watcher. */
  void created(long watchId, long revision);

  /**
   * Offers events in order.
   *
   * @param revision for the response header: at least that of the last event
   * @return false if the stream has too many unsent events: nothing was taken, and the stream calls {@link
   *     WatchHub#drained} when it can take more
   */
  boolean events(long watchId, long revision, EventBatch batch);

  /** The watcher has everything up to {@code revision}. {@code watchId} -1 = all watchers of the stream have. */
  void progress(long watchId, long revision);

  /** History that the watcher needs is gone. It gets nothing more. */
  void compacted(long watchId, long compactedTo);

  /** The client's own cancellation is done. It gets nothing more. */
  void cancelled(long watchId, long revision);

  /** Who receives the events, for operators; empty if that is unknown. */
  default String client() {
    return "";
  }
}

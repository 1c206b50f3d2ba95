package dev.keelson.store.watch;

import dev.keelson.store.watch.event.EventBatch;
import dev.keelson.store.watch.event.WatchRequest;

/** One watcher of one stream. Only the hub's loop uses it, and only {@link WatcherPlacement} changes its state. */
final class Watcher {
  final long id;
  final ClientStream stream;
  final WatcherGroup group;

  /** The revision below which the watcher gets neither events nor progress notifications. */
  final long startRevision;

  final boolean progress;

  private WatcherState state = new WatcherState.Ended();

  /** Whether it has had no events since the last tick of its stream's progress timer. */
  private boolean quiet = true;

  Watcher(long id, ClientStream stream, WatcherGroup group, WatchRequest request) {
    this.id = id;
    this.stream = stream;
    this.group = group;
    this.startRevision = request.startRevision();
    this.progress = request.progress();
  }

  WatcherState state() {
    return state;
  }

  void setState(WatcherState next) {
    state = next;
  }

  /** Whether it has everything up to {@code revision}, the hub's. */
  boolean isCurrentAt(long revision) {
    return state instanceof WatcherState.Current && revision >= startRevision;
  }

  /** Returns false if its stream is full: it has missed the batch. */
  boolean offer(long revision, EventBatch batch) {
    if (!stream.offer(id, revision, batch)) {
      return false;
    }
    quiet = false;
    return true;
  }

  /** Whether there were no events since the last call. */
  boolean wasQuiet() {
    boolean was = quiet;
    quiet = true;
    return was;
  }
}

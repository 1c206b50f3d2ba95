package dev.keelson.store.watch;

import dev.keelson.store.loop.Loop;
import dev.keelson.store.watch.event.EventBatch;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/** A sink and its watchers. Only the hub's loop calls it. */
final class ClientStream {
  final WatchSink sink;
  final Map<Long, Watcher> watchers = new LinkedHashMap<>();

  /** The watchers that are catching up. They are served in the order in which they fell behind. */
  final Set<Watcher> behind = new LinkedHashSet<>();

  private boolean full;
  private Loop.Timer progressTimer = Loop.Timer.NONE;

  ClientStream(WatchSink sink) {
    this.sink = sink;
  }

  /** Whether the sink has refused events, and has not drained since. */
  boolean full() {
    return full;
  }

  void drained() {
    full = false;
  }

  boolean offer(long watchId, long revision, EventBatch batch) {
    if (!full) {
      full = !sink.events(watchId, revision, batch);
    }
    return !full;
  }

  boolean reportsProgress() {
    return !progressTimer.equals(Loop.Timer.NONE);
  }

  void progressTimer(Loop.Timer timer) {
    progressTimer = timer;
  }

  void close() {
    progressTimer.cancel();
  }
}

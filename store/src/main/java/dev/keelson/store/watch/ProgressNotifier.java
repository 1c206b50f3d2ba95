package dev.keelson.store.watch;

import dev.keelson.store.loop.Loop;
import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * Sends progress notifications. A notification at revision R promises that everything up to R was delivered (etcd
 * api_guarantees, "Bookmarkable"), so only watchers that are current get one. Only the hub's loop calls it.
 */
final class ProgressNotifier {
  /** Adds up to a tenth to the interval, as in etcd, so that streams opened together are not notified at once. */
  private static final int JITTER_DIVISOR = 10;

  private final Loop loop;
  private final Duration interval;
  private final RandomGenerator random;
  private final HubPosition position;

  ProgressNotifier(Loop loop, Duration interval, RandomGenerator random, HubPosition position) {
    this.loop = loop;
    this.interval = interval;
    this.random = random;
    this.position = position;
  }

  /** Responds to a progress request, but only if all watchers of the stream are current. */
  void requested(ClientStream stream) {
    boolean all = stream.watchers.values().stream().allMatch(watcher -> watcher.isCurrentAt(position.revision));
    if (all && !stream.watchers.isEmpty()) {
      stream.sink.progress(-1, position.revision);
    }
  }

  /** Makes sure that {@code tick} is called regularly if the stream has a watcher with progress notifications. */
  void ensureTimer(ClientStream stream, Runnable tick) {
    if (!stream.reportsProgress() && stream.watchers.values().stream().anyMatch(watcher -> watcher.progress)) {
      stream.progressTimer(loop.after(jittered(), tick));
    }
  }

  void tick(ClientStream stream, Runnable again) {
    stream.progressTimer(Loop.Timer.NONE);
    if (!stream.full()) {
      stream.watchers.values().forEach(this::sendProgress);
    }
    ensureTimer(stream, again);
  }

  private void sendProgress(Watcher watcher) {
    if (watcher.progress && watcher.wasQuiet() && watcher.isCurrentAt(position.revision)) {
      watcher.stream.sink.progress(watcher.id, position.revision);
    }
  }

  private Duration jittered() {
    return interval.plusNanos(random.nextLong(interval.toNanos() / JITTER_DIVISOR + 1));
  }
}

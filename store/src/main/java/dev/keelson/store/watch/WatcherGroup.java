package dev.keelson.store.watch;

import dev.keelson.store.model.Event;
import dev.keelson.store.watch.event.EventBatch;
import dev.keelson.store.watch.event.EventSelection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Watchers that want the same events, which are selected and encoded once for all of them. Loop-owned. */
final class WatcherGroup {
  final EventSelection want;

  /** Those that are current. */
  final Set<Watcher> current = new LinkedHashSet<>();

  /** All of them, whatever their state. */
  int watchers;

  private final BatchCutter pending = new BatchCutter();

  WatcherGroup(EventSelection want) {
    this.want = want;
  }

  /** Takes an event of this group's range into the turn; returns whether it is the turn's first. */
  boolean collect(Event event, long revision, long compactedTo) {
    if (current.isEmpty() || !want.accepts(event.kind())) {
      return false;
    }
    boolean first = pending.isEmpty();
    pending.add(revision, want.form(event, revision, compactedTo));
    return first;
  }

  /** Offers the collected events to all current watchers. */
  void deliver(long revision, WatcherPlacement watcherPlacement) {
    for (EventBatch batch : pending.take()) {
      for (Watcher watcher : List.copyOf(current)) { // a copy, because a watcher that refuses is removed
        if (!watcher.offer(revision, batch)) {
          watcherPlacement.move(watcher, new WatcherState.Transition.Missed(batch.firstRevision()));
        }
      }
    }
  }
}

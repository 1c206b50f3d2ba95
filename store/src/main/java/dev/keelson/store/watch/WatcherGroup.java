package dev.keelson.store.watch;

import dev.keelson.store.model.Event;
import dev.keelson.store.watch.event.EventBatch;
import dev.keelson.store.watch.event.EventSelection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Watchers that want the same events, which are selected and encoded once. Only the hub's loop calls it. */
final class WatcherGroup {
  final EventSelection selection;

  final Set<Watcher> current = new LinkedHashSet<>();

  /** The number of watchers in any state. */
  int watchers;

  private final BatchCutter pending = new BatchCutter();

  WatcherGroup(EventSelection selection) {
    this.selection = selection;
  }

  /** Collects an event for the next {@link #deliver}. Returns whether it is the first one collected. */
  boolean collect(Event event, long revision, long compactedTo) {
    if (current.isEmpty() || !selection.accepts(event.kind())) {
      return false;
    }
    boolean first = pending.isEmpty();
    pending.add(revision, selection.project(event, revision, compactedTo));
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

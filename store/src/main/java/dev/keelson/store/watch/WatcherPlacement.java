package dev.keelson.store.watch;

import dev.keelson.store.watch.WatcherState.Transition;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/**
 * Keeps every watcher in the collection that belongs to its state: current ones in their group, those that catch up in
 * their stream's queue, waiting ones by revision. The only class that changes a watcher's state. Only the hub's loop
 * calls it.
 */
final class WatcherPlacement {
  /** The watchers that can take their next catch-up step now. */
  final Set<Watcher> ready = new LinkedHashSet<>();

  private final TreeMap<Long, Set<Watcher>> waiting = new TreeMap<>();
  private final WatchCounters counters;

  WatcherPlacement(WatchCounters counters) {
    this.counters = counters;
  }

  /** Sets the first state of a new watcher. */
  void put(Watcher watcher, WatcherState state) {
    watcher.setState(state);
    enter(watcher, state);
  }

  void move(Watcher watcher, Transition transition) {
    WatcherState before = watcher.state();
    WatcherState after = before.after(transition);
    watcher.setState(after);
    if (before instanceof WatcherState.CatchingUp && after instanceof WatcherState.CatchingUp) {
      readyUnlessFull(watcher); // and it keeps its turn among the others of its stream
      return;
    }
    leave(watcher, before);
    enter(watcher, after);
  }

  /** Wakes the watchers that waited for this revision. */
  void reached(long revision) {
    while (!waiting.isEmpty() && waiting.firstKey() <= revision + 1) {
      for (Watcher watcher : List.copyOf(waiting.firstEntry().getValue())) {
        move(watcher, new Transition.Reached(revision));
      }
    }
  }

  /** Makes all current watchers catch up, starting at {@code from}. */
  void missedByAll(List<WatcherGroup> groups, long from) {
    for (WatcherGroup group : groups) {
      for (Watcher watcher : new ArrayList<>(group.current)) {
        move(watcher, new Transition.Missed(from));
      }
    }
  }

  /** Lets a stream's late watchers continue, unless it is full. */
  void resume(ClientStream stream) {
    stream.behind.forEach(this::readyUnlessFull);
  }

  private void enter(Watcher watcher, WatcherState state) {
    switch (state) {
      case WatcherState.Current _ -> watcher.group.current.add(watcher);
      case WatcherState.Waiting(var from) -> waiting.computeIfAbsent(from, _ -> new LinkedHashSet<>()).add(watcher);
      case WatcherState.CatchingUp _ -> {
        watcher.stream.behind.add(watcher);
        counters.slow(1);
        readyUnlessFull(watcher);
      }
      case WatcherState.Ended _ -> {}
    }
  }

  private void leave(Watcher watcher, WatcherState state) {
    switch (state) {
      case WatcherState.Current _ -> watcher.group.current.remove(watcher);
      case WatcherState.Waiting(var from) -> stopWaiting(watcher, from);
      case WatcherState.CatchingUp _ -> {
        watcher.stream.behind.remove(watcher);
        counters.slow(-1);
        ready.remove(watcher);
      }
      case WatcherState.Ended _ -> {}
    }
  }

  private void stopWaiting(Watcher watcher, long from) {
    waiting.computeIfPresent(from, (_, watchers) -> {
      watchers.remove(watcher);
      return watchers.isEmpty() ? null : watchers;
    });
  }

  private void readyUnlessFull(Watcher watcher) {
    if (!watcher.stream.full()) {
      ready.add(watcher);
    }
  }
}

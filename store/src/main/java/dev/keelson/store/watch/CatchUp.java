package dev.keelson.store.watch;

import dev.keelson.store.HistoryPage;
import dev.keelson.store.model.Commit;
import dev.keelson.store.model.Event;
import dev.keelson.store.watch.WatcherState.Transition;
import dev.keelson.store.watch.event.EventBatch;
import dev.keelson.store.watch.event.EventSelection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;

/**
 * Sends late watchers the events that they missed: from the ring of recent commits if it reaches back far enough,
 * otherwise from the history. Only the hub's loop calls it.
 */
final class CatchUp {
  private record SliceKey(WatcherGroup group, long from) {}

  private final HubPosition position;
  private final CommitRing ring;
  private final WatcherRegistry watcherRegistry;
  private final WatcherPlacement placement;
  private final HistoryReads history;
  private final SequencedMap<SliceKey, CommitRing.Slice> slices = new LinkedHashMap<>();

  CatchUp(HubPosition position, CommitRing ring, WatcherRegistry watcherRegistry, HistoryReads history) {
    this.position = position;
    this.ring = ring;
    this.watcherRegistry = watcherRegistry;
    this.placement = watcherRegistry.placement;
    this.history = history;
  }

  /** Drops the cached slices, which are outdated after a commit or a compaction. */
  void forgetSlices() {
    slices.clear();
  }

  /** Serves a limited number of late watchers. Returns whether more are ready. */
  boolean step() {
    for (int steps = 0; steps < Limits.CATCH_UP_STEPS_PER_TURN_MAX && !placement.ready.isEmpty(); steps++) {
      Watcher watcher = placement.ready.iterator().next();
      placement.ready.remove(watcher);
      if (watcher.state() instanceof WatcherState.CatchingUp(var from) && !watcher.stream.full()) {
        step(watcher, from);
      }
    }
    return !placement.ready.isEmpty();
  }

  private void step(Watcher watcher, long from) {
    if (ring.holds(from)) {
      CommitRing.Slice slice = slice(watcher.group, from);
      deliver(watcher, slice.batch(), slice.next());
    } else if (from < position.compactedTo) {
      watcherRegistry.cancelAsCompacted(watcher, position.compactedTo);
    } else {
      history.request(watcher, from, this::onPage);
    }
  }

  private CommitRing.Slice slice(WatcherGroup group, long from) {
    var key = new SliceKey(group, from);
    CommitRing.Slice known = slices.get(key);
    if (known != null) {
      return known;
    }
    CommitRing.Slice created = ring.slice(group.selection, from, position.compactedTo);
    if (slices.size() == Limits.SHARED_SLICES_MAX) {
      slices.pollFirstEntry();
    }
    slices.put(key, created);
    return created;
  }

  private void deliver(Watcher watcher, Optional<EventBatch> batch, long next) {
    long revision = Math.max(position.revision, next - 1);
    if (batch.isEmpty() || watcher.offer(revision, batch.get())) {
      placement.move(watcher, new Transition.Read(next, position.revision));
    }
  }

  /** A page may end beyond the hub's revision: its watchers then wait until the hub reaches it. */
  private void onPage(long from, List<Watcher> watchers, Optional<HistoryPage> page) {
    if (page.isEmpty()) {
      // Compacted. If the hub does not know that yet, the watchers try again when it does.
      watchers.stream().filter(watcher -> from < position.compactedTo).forEach(placement.ready::add);
      return;
    }
    Optional<EventBatch> batch = Optional.empty();
    for (Watcher watcher : watchers) {
      if (watcher.state().equals(new WatcherState.CatchingUp(from))) {
        if (page.get().skipped()) {
          watcherRegistry.cancelAsCompacted(watcher, page.get().nextRevision());
        } else {
          batch = batch.isPresent() ? batch : batch(watcher.group.selection, page.get());
          deliver(watcher, batch, page.get().nextRevision());
        }
      }
    }
  }

  private Optional<EventBatch> batch(EventSelection selection, HistoryPage page) {
    List<Event> events = page.commits().stream().flatMap(commit -> eventsFor(selection, commit)).toList();
    return events.isEmpty() ? Optional.empty() : Optional.of(EventBatch.of(events));
  }

  private Stream<Event> eventsFor(EventSelection selection, Commit commit) {
    return commit.events().stream().map(event -> selection.project(event, commit.revision(), position.compactedTo));
  }
}

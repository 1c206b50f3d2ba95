package dev.keelson.store.watch;

import dev.keelson.store.model.Commit;
import dev.keelson.store.model.Event;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Takes all queued changes, advances the hub's revision, and delivers their events to the current watchers, many
 * commits in one batch. Only the hub's loop calls it.
 */
final class CommitDispatcher {
  private final ChangeQueue queue;
  private final HubPosition position;
  private final CommitRing ring;
  private final WatcherRegistry watcherRegistry;
  private final CatchUp catchUp;
  private final Set<WatcherGroup> touched = new LinkedHashSet<>();

  CommitDispatcher(
      ChangeQueue queue, HubPosition position, CommitRing ring, WatcherRegistry watcherRegistry, CatchUp catchUp) {
    this.queue = queue;
    this.position = position;
    this.ring = ring;
    this.watcherRegistry = watcherRegistry;
    this.catchUp = catchUp;
  }

  void dispatchQueued() {
    for (Change change : queue.take()) {
      switch (change) {
        case Change.Committed(var commit, _) when commit.spilled() -> jump(commit.revision());
        case Change.Committed committed -> collect(committed);
        case Change.Compacted(var revision) -> compacted(revision);
        case Change.Jumped(var revision, var compactedTo) -> {
          jump(revision);
          compacted(compactedTo);
        }
      }
    }
    deliver();
  }

  private void collect(Change.Committed committed) {
    Commit commit = committed.commit();
    if (commit.revision() != position.revision + 1) {
      throw new AssertionError("commit " + commit.revision() + " came after " + position.revision);
    }
    addToRing(committed);
    position.revision = commit.revision();
    for (Event event : commit.events()) {
      watcherRegistry.index.forEachMatching(event.kv().key(), group -> collect(group, event));
    }
  }

  /** Without watchers the ring would only use memory: later watchers that start in the past read the history. */
  private void addToRing(Change.Committed committed) {
    if (watcherRegistry.index.isEmpty()) {
      ring.restart(committed.commit().revision() + 1);
      queue.setHasWatchers(false);
    } else {
      ring.add(committed);
    }
  }

  private void collect(WatcherGroup group, Event event) {
    if (group.collect(event, position.revision, position.compactedTo)) {
      touched.add(group);
    }
  }

  private void deliver() {
    for (WatcherGroup group : touched) {
      group.deliver(position.revision, watcherRegistry.placement);
    }
    touched.clear();
    revisionAdvanced();
  }

  /** Continues at {@code revision} without the commits up to there, which can be read from the history. */
  private void jump(long revision) {
    deliver();
    if (revision > position.revision) {
      watcherRegistry.placement.missedByAll(watcherRegistry.index.groups(), position.revision + 1);
      ring.restart(revision + 1);
      position.revision = revision;
      revisionAdvanced();
    }
  }

  private void revisionAdvanced() {
    catchUp.forgetSlices();
    watcherRegistry.placement.reached(position.revision);
  }

  private void compacted(long revision) {
    if (revision > position.compactedTo) {
      position.compactedTo = revision;
      catchUp.forgetSlices();
      watcherRegistry.resume();
    }
  }
}

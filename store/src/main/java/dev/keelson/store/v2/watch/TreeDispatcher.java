package dev.keelson.store.v2.watch;

import dev.keelson.store.v2.TreeChange;
import dev.keelson.store.v2.TreeEvent;
import dev.keelson.store.v2.TreePath;
import dev.keelson.store.v2.watch.TreeHistory.Scan;
import java.util.ArrayList;
import java.util.List;

/** Delivers each change, in order and once, to the watchers that match it. Only the hub's loop calls it. */
final class TreeDispatcher {
  private final TreeWatchers treeWatchers;
  private final TreeHistory history;

  /** The index of the last delivered change. Invariant: no registered watcher needs earlier ones. */
  private long lastIndex;

  TreeDispatcher(TreeWatchers treeWatchers, TreeHistory history) {
    this.history = history;
    this.treeWatchers = treeWatchers;
  }

  /** Adds a watcher that needs only events after {@code index}. */
  void add(TreeWatcher watcher, long index) {
    if (treeWatchers.isEmpty()) {
      lastIndex = index;
    }
    treeWatchers.add(watcher);
  }

  void deliver(List<TreeChange> changes) {
    if (treeWatchers.isEmpty() || changes.getLast().event().index() <= lastIndex) {
      return;
    }
    if (changes.getFirst().event().index() > lastIndex + 1) {
      catchUp();
    }
    for (TreeChange change : changes) {
      if (change.event().index() > lastIndex) {
        deliver(change);
        lastIndex = change.event().index();
      }
    }
  }

  /** Continues reading after the last delivered change. Watchers that need an event that is gone are cancelled. */
  void catchUp() {
    if (treeWatchers.isEmpty()) {
      return;
    }
    var missed = new ArrayList<TreeEvent>();
    Scan scan = history.scan(lastIndex + 1, event -> !missed.add(event));
    if (scan.oldestIndex() > lastIndex + 1) {
      treeWatchers.all().forEach(this::end);
    } else {
      missed.forEach(event -> deliver(TreeChange.past(event)));
    }
    lastIndex = Math.max(lastIndex, scan.index());
  }

  /** Delivers the one event of a watch that starts in the past. As in etcd, a stream gets nothing after it. */
  static void deliverPast(TreeWatcher watcher, TreeEvent event) {
    watcher.offer(event);
    if (!watcher.state().request().stream()) {
      watcher.end();
    }
    notifySink(watcher);
  }

  /** Notifies watchers of removed nodes, then those at the event's path and above. As in etcd, some get it twice. */
  private void deliver(TreeChange change) {
    TreeEvent event = change.event();
    if (event.refresh()) {
      return;
    }
    if (removes(event)) {
      change.removedBelow().ifPresentOrElse(
          paths -> paths.forEach(path -> deliverAt(path, event, true)),
          () -> treeWatchers.below(event.path()).forEach(watcher -> deliverTo(watcher, event, true)));
      deliverAt(event.path(), event, true);
    }
    deliverUpwards(event);
  }

  private static boolean removes(TreeEvent event) {
    return switch (event.action()) {
      case DELETE, COMPARE_AND_DELETE, EXPIRE -> true;
      case GET, SET, CREATE, UPDATE, COMPARE_AND_SWAP -> false;
    };
  }

  private void deliverUpwards(TreeEvent event) {
    TreePath path = event.path();
    deliverAt(path, event, false);
    while (!path.isRoot()) {
      path = path.parent();
      deliverAt(path, event, false);
    }
  }

  private void deliverAt(TreePath path, TreeEvent event, boolean removed) {
    treeWatchers.at(path).forEach(watcher -> deliverTo(watcher, event, removed));
  }

  private void deliverTo(TreeWatcher watcher, TreeEvent event, boolean removed) {
    if (!watcher.state().accepts(event, removed)) {
      return;
    }
    boolean taken = watcher.offer(event);
    if (!taken || !watcher.state().request().stream()) {
      watcher.end();
      treeWatchers.remove(watcher);
    }
    notifySink(watcher);
  }

  private void end(TreeWatcher watcher) {
    watcher.end();
    treeWatchers.remove(watcher);
    notifySink(watcher);
  }

  private static void notifySink(TreeWatcher watcher) {
    if (watcher.claimNotification()) {
      watcher.state().sink().ready(watcher);
    }
  }
}

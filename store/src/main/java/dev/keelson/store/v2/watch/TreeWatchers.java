package dev.keelson.store.v2.watch;

import dev.keelson.store.v2.TreePath;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/** The registered watchers by path. Only the hub's loop calls it; the counter is shared. */
final class TreeWatchers {
  private final Map<TreePath, Set<TreeWatcher>> byPath = new HashMap<>();
  private final AtomicLong watchers;

  /** The caller increments {@code watchers} for a new watcher, and this class decrements it. */
  TreeWatchers(AtomicLong watchers) {
    this.watchers = watchers;
  }

  void add(TreeWatcher watcher) {
    byPath.computeIfAbsent(watcher.state().path(), _ -> new LinkedHashSet<>(1)).add(watcher);
  }

  /** Ignores a watcher that has been removed already. */
  void remove(TreeWatcher watcher) {
    TreePath path = watcher.state().path();
    Set<TreeWatcher> here = byPath.get(path);
    if (here != null && here.remove(watcher)) {
      watchers.decrementAndGet();
      if (here.isEmpty()) {
        byPath.remove(path);
      }
    }
  }

  boolean isEmpty() {
    return byPath.isEmpty();
  }

  /** Returns a copy in the order of registration, so watchers may be removed during iteration. */
  List<TreeWatcher> at(TreePath path) {
    Set<TreeWatcher> here = byPath.get(path);
    return here == null ? List.of() : List.copyOf(here);
  }

  List<TreeWatcher> below(TreePath path) {
    return byPath.entrySet().stream()
        .filter(entry -> entry.getKey().isAtOrBelow(path) && !entry.getKey().equals(path))
        .flatMap(entry -> entry.getValue().stream()).toList();
  }

  List<TreeWatcher> all() {
    return byPath.values().stream().flatMap(Set::stream).toList();
  }
}

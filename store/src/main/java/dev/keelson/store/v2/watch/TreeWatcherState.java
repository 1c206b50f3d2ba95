package dev.keelson.store.v2.watch;

import dev.keelson.store.v2.TreeEvent;
import dev.keelson.store.v2.TreePath;

/** What a registered watcher waits for. Events before {@code fromIndex} precede the request, or were searched. */
record TreeWatcherState(TreeWatchRequest request, long fromIndex, TreeSink sink) {
  TreePath path() {
    return request.path();
  }

  /**
   * Whether the watcher gets a live event that concerns its path.
   *
   * @param removed whether the event has removed the node at this path
   */
  boolean accepts(TreeEvent event, boolean removed) {
    boolean itself = event.path().equals(path());
    return (itself || !event.path().isHiddenBelow(path()))
        && (itself || request.recursive() || removed)
        && Long.compareUnsigned(event.index(), fromIndex) >= 0;
  }
}

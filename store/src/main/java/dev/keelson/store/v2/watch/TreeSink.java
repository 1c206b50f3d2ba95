package dev.keelson.store.v2.watch;

import dev.keelson.store.v2.TreeRefusal;

/** The client of one watch. Called by the hub's loop; must not block. */
public interface TreeSink {
  /** Called first, with the tree's current index, even if there is an event already. */
  void registered(TreeWatcher watcher, long index);

  /** The watch was refused, because the requested history is gone. No other call follows. */
  void refused(TreeRefusal refusal);

  /** {@link TreeWatcher#next} has a result. Not called again until that method has returned {@code Nothing}. */
  void ready(TreeWatcher watcher);
}

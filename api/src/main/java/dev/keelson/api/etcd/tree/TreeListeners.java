package dev.keelson.api.etcd.tree;

import dev.keelson.store.CommitListener;
import dev.keelson.store.v2.TreeChange;
import dev.keelson.store.v2.watch.TreeHub;
import java.util.List;
import java.util.OptionalLong;

/** Passes the store's notifications about the v2 tree on to everything that needs them. */
public record TreeListeners(TreeHub hub, TtlSweeper sweeper) implements CommitListener {
  @Override
  public void treeChanged(List<TreeChange> changes, OptionalLong firstExpiration) {
    hub.changed(changes);
    sweeper.onExpirationSet(firstExpiration);
  }

  @Override
  public void replaced(long revision, long compactedTo) {
    hub.requestCatchUp();
  }
}

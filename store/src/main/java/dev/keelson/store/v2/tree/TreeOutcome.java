package dev.keelson.store.v2.tree;

import dev.keelson.store.v2.TreeChange;
import java.util.List;
import java.util.OptionalLong;

/** The changes of one log entry to the tree, and the earliest expiration that it has set, for listeners. */
public record TreeOutcome(List<TreeChange> changes, OptionalLong firstExpiration) {
  public TreeOutcome {
    changes = List.copyOf(changes);
  }
}

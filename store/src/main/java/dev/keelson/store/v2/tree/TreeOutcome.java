package dev.keelson.store.v2.tree;

import dev.keelson.store.v2.TreeChange;
import java.util.List;
import java.util.OptionalLong;

/**
 * The changes of one log entry to the tree, for listeners.
 *
 * @param firstExpiration the earliest expiration that the entry has set
 */
public record TreeOutcome(List<TreeChange> changes, OptionalLong firstExpiration) {
  public TreeOutcome {
    changes = List.copyOf(changes);
  }
}

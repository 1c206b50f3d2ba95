package dev.keelson.store.v2;

import java.util.List;
import java.util.Optional;

/**
 * An event with additional information for watchers.
 *
 * @param removedBelow the descendants that were removed too; absent if they are unknown or too many, and then every
 *     watcher below the path is notified
 */
public record TreeChange(TreeEvent event, Optional<List<TreePath>> removedBelow) {
  public TreeChange {
    removedBelow = removedBelow.map(List::copyOf);
  }

  /** Wraps an event from the history, which does not record the removed descendants. */
  public static TreeChange past(TreeEvent event) {
    return new TreeChange(event, Optional.empty());
  }
}

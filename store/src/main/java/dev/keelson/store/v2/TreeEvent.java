package dev.keelson.store.v2;

import java.util.Optional;

/**
 * The result of a request, and what watchers receive. Every change has exactly one event and its own index.
 *
 * @param prevNode the previous state; never with children
 * @param refresh only the TTL was renewed: the event is in the history, but watchers do not get it
 */
public record TreeEvent(Action action, TreeNode node, Optional<TreeNode> prevNode, boolean refresh) {
  /** Returns the index of this change. Meaningless for a get. */
  public long index() {
    return node.modifiedIndex();
  }

  public TreePath path() {
    return node.path();
  }

  /** Whether the node was created: HTTP responds with 201 then. */
  public boolean created() {
    return switch (action) {
      case CREATE -> true;
      case SET -> prevNode.isEmpty();
      case GET, UPDATE, COMPARE_AND_SWAP, DELETE, COMPARE_AND_DELETE, EXPIRE -> false;
    };
  }
}

package dev.keelson.store.v2.tree;

import dev.keelson.store.v2.TreePath;
import org.jspecify.annotations.Nullable;

/** Finds the node at a path, in any source of nodes. */
final class NodeLookup {
  private final NodeSource nodes;

  /** Looks up any node except a root. */
  @FunctionalInterface
  interface NodeSource {
    @Nullable NodeRow get(TreePath path);
  }

  NodeLookup(NodeSource nodes) {
    this.nodes = nodes;
  }

  private @Nullable NodeRow get(TreePath path) {
    return path.isRoot() ? NodeRow.ROOT : nodes.get(path);
  }

  /** Searches from the node upwards, because it usually exists, and then so do its parents. */
  LookupResult find(TreePath path) {
    NodeRow row = get(path);
    if (row != null) {
      return new LookupResult.Found(row);
    }
    TreePath missing = path;
    NodeRow above = get(missing.parent());
    while (above == null) {
      missing = missing.parent();
      above = get(missing.parent());
    }
    return above.dir() ? new LookupResult.Missing(missing) : new LookupResult.Blocked(missing.parent());
  }
}

package dev.keelson.store.v2.tree;

import dev.keelson.store.v2.TreePath;

/** The node at a path, or why there is none. */
sealed interface LookupResult {
  record Found(NodeRow row) implements LookupResult {}

  /** The node does not exist. {@code first} is the path of its first missing component. */
  record Missing(TreePath first) implements LookupResult {}

  /** A parent of the path is a file. */
  record Blocked(TreePath file) implements LookupResult {}
}

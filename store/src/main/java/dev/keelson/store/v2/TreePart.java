package dev.keelson.store.v2;

/** A part of a streamed listing: the start of a directory, a file, or the end of a directory. */
public sealed interface TreePart {
  /** Returns the node without its children, which follow as separate parts. */
  TreeNode node();

  record DirectoryStart(TreeNode node) implements TreePart {}

  record DirectoryEnd(TreeNode node) implements TreePart {}

  /** A file, or a directory whose children were not asked for. */
  record Leaf(TreeNode node) implements TreePart {}
}

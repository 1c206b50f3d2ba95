package dev.keelson.store.v2.tree;

import dev.keelson.store.model.Bytes;
import dev.keelson.store.v2.TreeNode;
import dev.keelson.store.v2.TreePart;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Builds a node with all its children in memory, up to a size limit. An instance lives for one call. */
final class Listing {
  /** The heap overhead of one node. */
  private static final int NODE_OVERHEAD_BYTES = 200;

  private final Deque<List<TreeNode>> open = new ArrayDeque<>();
  private long bytes;
  private @Nullable TreeNode root;

  private Listing() {}

  /** Returns empty if the listing exceeds {@code bytesMax}. */
  static Optional<TreeNode> of(DirectoryWalk walk, long bytesMax) {
    var listing = new Listing();
    for (TreePart part = walk.next(); part != null && listing.bytes <= bytesMax; part = walk.next()) {
      listing.add(part);
    }
    return Optional.ofNullable(listing.root);
  }

  private void add(TreePart part) {
    switch (part) {
      case TreePart.DirectoryStart(var node) -> {
        countBytes(node);
        open.push(new ArrayList<>());
      }
      case TreePart.Leaf(var node) -> {
        countBytes(node);
        put(node);
      }
      case TreePart.DirectoryEnd(var node) -> put(with(node, open.pop()));
    }
  }

  private void countBytes(TreeNode node) {
    bytes += NODE_OVERHEAD_BYTES + node.path().text().size() + node.value().map(Bytes::size).orElse(0);
  }

  private void put(TreeNode node) {
    if (open.isEmpty()) {
      root = node;
    } else {
      open.getFirst().add(node);
    }
  }

  private static TreeNode with(TreeNode node, List<TreeNode> children) {
    return new TreeNode(node.path(), node.dir(), node.value(), node.lifetime(), children, node.modifiedIndex(),
        node.createdIndex());
  }
}

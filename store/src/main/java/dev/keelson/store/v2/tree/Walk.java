package dev.keelson.store.v2.tree;

import dev.keelson.store.engine.Reading;
import dev.keelson.store.engine.Rows;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.v2.TreeNode;
import dev.keelson.store.v2.TreePart;
import dev.keelson.store.v2.TreePath;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over a directory and its content without hidden nodes, siblings in the order of their bytes.
 *
 * <p>It is one scan over the rows below the directory. It seeks past the content of hidden directories and, for a
 * listing of one level, past the content of each child. Open directories are on an explicit stack, because nothing
 * limits their depth. One thread at a time uses an instance.
 */
final class Walk implements AutoCloseable {
  private final Rows rows;
  private final boolean recursive;
  private final long nowNanos;
  private final Deque<Open> open = new ArrayDeque<>();
  private @Nullable TreePart first;

  /** A directory whose rows are being read. {@code behind}: the first row key that is not below it. */
  private record Open(Bytes behind, TreeNode node) {
    static Open at(byte[] key, TreeNode node) {
      return new Open(Bytes.wrap(TreeRowKey.behind(key)), node);
    }

    boolean holds(byte[] key) {
      return Arrays.compareUnsigned(key, behind.array()) < 0;
    }
  }

  Walk(Reading reading, TreePath path, NodeRow row, boolean recursive, long nowNanos) {
    byte[] key = TreeRowKey.node(path);
    this.rows = reading.rows(TreeRowKey.below(key), TreeRowKey.behind(key));
    this.recursive = recursive;
    this.nowNanos = nowNanos;
    this.first = opens(key, row.alone(path, nowNanos));
  }

  /** Returns null after the end of the top directory. */
  @Nullable TreePart next() {
    TreePart part = first;
    first = null;
    while (part == null && !open.isEmpty()) {
      part = rows.valid() ? at(rows.key(0)) : closes();
    }
    return part;
  }

  @Override
  public void close() {
    rows.close();
  }

  /** Returns the next part at this row; null for a hidden node. */
  private @Nullable TreePart at(byte[] key) {
    if (!open.getFirst().holds(key)) {
      return closes();
    }
    TreePath path = TreeRowKey.nodePath(key);
    if (path.isHidden()) {
      rows.seek(TreeRowKey.behind(key));
      return null;
    }
    TreeNode node = NodeRow.decode(rows.value()).alone(path, nowNanos);
    if (node.dir() && !recursive) {
      rows.seek(TreeRowKey.behind(key));
    } else {
      rows.next();
    }
    return node.dir() && recursive ? opens(key, node) : new TreePart.Leaf(node);
  }

  private TreePart opens(byte[] key, TreeNode node) {
    open.push(Open.at(key, node));
    return new TreePart.Opens(node);
  }

  private TreePart closes() {
    return new TreePart.Closes(open.pop().node());
  }
}

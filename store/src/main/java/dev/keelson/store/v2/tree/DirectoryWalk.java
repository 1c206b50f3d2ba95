package dev.keelson.store.v2.tree;

import dev.keelson.store.engine.RowReader;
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
final class DirectoryWalk implements AutoCloseable {
  private final Rows rows;
  private final boolean recursive;
  private final long nowNanos;
  private final Deque<Open> open = new ArrayDeque<>();
  private @Nullable TreePart first;

  /** A directory whose rows are being read. {@code behind}: the first row key that is not below it. */
  private record Open(Bytes behind, TreeNode node) {
    static Open at(byte[] key, TreeNode node) {
      return new Open(Bytes.wrap(TreeRowKey.descendantsEnd(key)), node);
    }

    boolean holds(byte[] key) {
      return Arrays.compareUnsigned(key, behind.array()) < 0;
    }
  }

  DirectoryWalk(RowReader reading, TreePath path, NodeRow row, boolean recursive, long nowNanos) {
    byte[] key = TreeRowKey.node(path);
    this.rows = reading.rows(TreeRowKey.descendantsStart(key), TreeRowKey.descendantsEnd(key));
    this.recursive = recursive;
    this.nowNanos = nowNanos;
    this.first = enterDirectory(key, row.toChildlessNode(path, nowNanos));
  }

  /** Returns null after the end of the top directory. */
  @Nullable TreePart next() {
    TreePart part = first;
    first = null;
    while (part == null && !open.isEmpty()) {
      part = rows.valid() ? at(rows.key(0)) : leaveDirectory();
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
      return leaveDirectory();
    }
    TreePath path = TreeRowKey.nodePath(key);
    if (path.isHidden()) {
      rows.seek(TreeRowKey.descendantsEnd(key));
      return null;
    }
    TreeNode node = NodeRow.decode(rows.value()).toChildlessNode(path, nowNanos);
    if (node.dir() && !recursive) {
      rows.seek(TreeRowKey.descendantsEnd(key));
    } else {
      rows.next();
    }
    return node.dir() && recursive ? enterDirectory(key, node) : new TreePart.Leaf(node);
  }

  private TreePart enterDirectory(byte[] key, TreeNode node) {
    open.push(Open.at(key, node));
    return new TreePart.DirectoryStart(node);
  }

  private TreePart leaveDirectory() {
    return new TreePart.DirectoryEnd(open.pop().node());
  }
}

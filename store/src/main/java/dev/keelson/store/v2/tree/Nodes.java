package dev.keelson.store.v2.tree;

import dev.keelson.store.model.Bytes;
import dev.keelson.store.row.RowKey;
import dev.keelson.store.v2.TreePath;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes nodes for one log entry, on the applying thread. Reads see the entry's changes.
 *
 * <p>Invariant: the parent of every node exists and is a directory, and a node with a TTL has a row among the
 * expirations. During an entry, an expiration row may remain after its node is gone.
 */
final class Nodes {
  /** The most nodes removed one by one, whose paths take a few megabytes. More are removed as one range. */
  private static final int NODES_HELD_MAX = 10_000;

  private final TreeRows rows;
  private final RecentNodes recent;
  private final LongSupplier index;
  private final NodeLookup nodeLookup;
  private final ExpiryFloor floor;

  /** {@code index} supplies the index of the last complete change. */
  Nodes(TreeRows rows, RecentNodes recent, LongSupplier index, ExpiryFloor floor) {
    this.rows = rows;
    this.recent = recent;
    this.index = index;
    this.nodeLookup = new NodeLookup(this::get);
    this.floor = floor;
  }

  @Nullable NodeRow get(TreePath path) {
    if (path.isRoot()) {
      return NodeRow.ROOT;
    }
    // The applying thread makes all changes, so none can be too new for it.
    NodeRow known = recent.at(path, Long.MAX_VALUE);
    if (known != null) {
      return known;
    }
    byte[] bytes = rows.get(TreeRowKey.node(path));
    if (bytes == null) {
      return null;
    }
    NodeRow row = NodeRow.decode(bytes);
    recent.cache(path, row, index.getAsLong());
    return row;
  }

  LookupResult find(TreePath path) {
    return nodeLookup.find(path);
  }

  /** Creates the parent directories of {@code path}; none of them may be a file. */
  void createParents(TreePath path, long index) {
    for (TreePath parent = path.parent(); get(parent) == null; parent = parent.parent()) {
      put(parent, new NodeRow(true, Bytes.EMPTY, 0, index, index), null);
    }
  }

  void put(TreePath path, NodeRow row, @Nullable NodeRow old) {
    rows.put(TreeRowKey.node(path), row.encode());
    recent.changed(path, row, nextIndex());
    if (old != null && old.expirationNanos() == row.expirationNanos()) {
      return;
    }
    if (old != null) {
      removeTtl(path, old);
    }
    if (row.expirationNanos() != 0) {
      rows.put(TreeRowKey.ttl(row.expirationNanos(), path), RowKey.NOTHING);
      floor.added(row.expirationNanos());
    }
  }

  void remove(TreePath path, NodeRow row) {
    rows.delete(TreeRowKey.node(path));
    recent.removed(path, nextIndex());
    removeTtl(path, row);
  }

  private long nextIndex() {
    return index.getAsLong() + 1;
  }

  boolean hasChildren(TreePath path) {
    byte[] node = TreeRowKey.node(path);
    boolean[] any = new boolean[1];
    rows.walk(TreeRowKey.descendantsStart(node), TreeRowKey.descendantsEnd(node), (_, _) -> {
      any[0] = true;
      return false;
    });
    return any[0];
  }

  /** Removes everything below a directory and returns the paths, or nothing if they are too many. */
  Optional<List<TreePath>> removeBelow(TreePath path) {
    byte[] node = TreeRowKey.node(path);
    var removedPaths = new ArrayList<TreePath>();
    rows.walk(TreeRowKey.descendantsStart(node), TreeRowKey.descendantsEnd(node), (key, row) -> {
      TreePath below = TreeRowKey.nodePath(key);
      removeTtl(below, NodeRow.decode(row));
      if (removedPaths.size() <= NODES_HELD_MAX) {
        removedPaths.add(below);
      }
      return true;
    });
    if (removedPaths.size() > NODES_HELD_MAX) {
      rows.erase(TreeRowKey.descendantsStart(node), TreeRowKey.descendantsEnd(node));
      recent.invalidateAll(nextIndex());
      return Optional.empty();
    }
    for (TreePath below : removedPaths) {
      rows.delete(TreeRowKey.node(below));
      recent.removed(below, nextIndex());
    }
    return Optional.of(removedPaths);
  }

  private void removeTtl(TreePath path, NodeRow row) {
    if (row.expirationNanos() != 0) {
      rows.deleteUntracked(TreeRowKey.ttl(row.expirationNanos(), path));
    }
  }
}

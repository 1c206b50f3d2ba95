package dev.keelson.store.v2.tree;

import dev.keelson.store.v2.TreePath;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * A cache of small nodes that were read or written recently. The applying thread changes it; any thread reads it and
 * adds what it has read from rows.
 *
 * <p>Paths are hashed to slots, and several paths share one. A slot records when any of its nodes was last changed. A
 * cached node was correct at some index, so it is correct at every index from that last change on. A change is recorded
 * before the state that contains it is published, so a reader of an older state notices that and reads the rows
 * instead.
 *
 * <p>Invariant: every change of a node's row is recorded by {@link #changed}, {@link #removed} or {@link #forgetAll}.
 */
public final class RecentNodes {
  /** The number of slots. They hold two thirds of 10,000 evenly used nodes, in at most about 10 MB. */
  private static final int PLACES = 1 << 14;

  private static final int VALUE_BYTES_MAX = 512;

  private final AtomicReferenceArray<@Nullable Held> places = new AtomicReferenceArray<>(PLACES);
  private final AtomicLongArray changes = new AtomicLongArray(PLACES);

  /** A cached node, and an index at which it was current. */
  private record Held(TreePath path, NodeRow row, long index) {}

  /** Returns the node as of that index; null if the cache cannot answer. */
  @Nullable NodeRow at(TreePath path, long index) {
    int place = place(path);
    Held held = places.get(place);
    if (held == null || !isSame(held.path, path)) {
      return null;
    }
    long changed = changes.get(place);
    return changed <= held.index && changed <= index ? held.row : null;
  }

  /** Caches a node that was read at that index. */
  void keep(TreePath path, NodeRow row, long index) {
    if (row.value().size() <= VALUE_BYTES_MAX) {
      places.set(place(path), new Held(path, row, index));
    }
  }

  /** Records that the change with that index writes the node. */
  void changed(TreePath path, NodeRow row, long index) {
    removed(path, index);
    keep(path, row, index);
  }

  void removed(TreePath path, long index) {
    int place = place(path);
    changes.set(place, index);
    places.set(place, null);
  }

  /** Invalidates the whole cache, for a change that removes too many nodes to list. */
  void forgetAll(long index) {
    for (int place = 0; place < PLACES; place++) {
      changes.set(place, index);
      places.set(place, null);
    }
  }

  private static boolean isSame(TreePath one, TreePath other) {
    return one.namespace() == other.namespace() && one.text().equals(other.text());
  }

  /** Mixes the hash, because numbered names differ only in their last bits. */
  private static int place(TreePath path) {
    int hash = path.text().hashCode() * 0x9e3779b9;
    return hash >>> (Integer.SIZE - Integer.numberOfTrailingZeros(PLACES));
  }
}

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
 * <p>Invariant: every change of a node's row is recorded by {@link #changed}, {@link #removed} or
 * {@link #invalidateAll}.
 */
public final class RecentNodes {
  /** The number of slots. They hold two thirds of 10,000 evenly used nodes, in at most about 10 MB. */
  private static final int SLOTS = 1 << 14;

  private static final int VALUE_BYTES_MAX = 512;

  private final AtomicReferenceArray<@Nullable Cached> slots = new AtomicReferenceArray<>(SLOTS);
  private final AtomicLongArray changes = new AtomicLongArray(SLOTS);

  /** A cached node, and an index at which it was current. */
  private record Cached(TreePath path, NodeRow row, long index) {}

  /** Returns the node as of that index; null if the cache cannot answer. */
  @Nullable NodeRow at(TreePath path, long index) {
    int slot = slot(path);
    Cached cached = slots.get(slot);
    if (cached == null || !isSame(cached.path, path)) {
      return null;
    }
    long changed = changes.get(slot);
    return changed <= cached.index && changed <= index ? cached.row : null;
  }

  /** Caches a node that was read at that index. */
  void cache(TreePath path, NodeRow row, long index) {
    if (row.value().size() <= VALUE_BYTES_MAX) {
      slots.set(slot(path), new Cached(path, row, index));
    }
  }

  /** Records that the change with that index writes the node. */
  void changed(TreePath path, NodeRow row, long index) {
    removed(path, index);
    cache(path, row, index);
  }

  void removed(TreePath path, long index) {
    int slot = slot(path);
    changes.set(slot, index);
    slots.set(slot, null);
  }

  /** Invalidates the whole cache, for a change that removes too many nodes to list. */
  void invalidateAll(long index) {
    for (int slot = 0; slot < SLOTS; slot++) {
      changes.set(slot, index);
      slots.set(slot, null);
    }
  }

  private static boolean isSame(TreePath one, TreePath other) {
    return one.namespace() == other.namespace() && one.text().equals(other.text());
  }

  /** Mixes the hash, because numbered names differ only in their last bits. */
  private static int slot(TreePath path) {
    int hash = path.text().hashCode() * 0x9e3779b9;
    return hash >>> (Integer.SIZE - Integer.numberOfTrailingZeros(SLOTS));
  }
}

package dev.keelson.store;

import dev.keelson.store.v2.Namespace;
import dev.keelson.store.v2.TreeCounter;
import dev.keelson.store.v2.TreeEvent;
import dev.keelson.store.v2.TreeNode;
import dev.keelson.store.v2.TreePath;
import dev.keelson.store.v2.TreeReply;
import dev.keelson.store.v2.TreeStats;
import dev.keelson.store.v2.tree.TreeReader;
import dev.keelson.store.v2.tree.TreeState;
import dev.keelson.store.v2.watch.TreeHistory;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/** Reads the v2 API's tree as this member has applied it. Thread-safe; {@link #getCached} never blocks. */
public final class Tree implements TreeHistory {
  private final PublishedImage published;
  private final AtomicLong found = new AtomicLong();
  private final AtomicLong missed = new AtomicLong();

  Tree(PublishedImage published) {
    this.published = published;
  }

  /** Returns etcd's v2 index, which is that of the last change of any kind. */
  public long index() {
    return published.peek().tree().index();
  }

  /**
   * Returns a node, with its children or all descendants except hidden ones. Children are always sorted by their bytes.
   * Counts as one get in the statistics.
   *
   * @param nowNanos the time from which the remaining TTL is counted
   * @param heldBytesMax the size above which the result is a cursor
   */
  public TreeReply get(TreePath path, boolean recursive, long nowNanos, long heldBytesMax) {
    StateImage image = published.acquire();
    try {
      var reader = reader(image);
      TreeReply reply = reader.get(path, recursive, nowNanos, heldBytesMax)
          .orElseGet(() -> StreamedTree.start(image, reader.list(path, recursive, nowNanos)));
      countGet(!(reply instanceof TreeReply.Refused));
      return reply;
    } finally {
      image.release();
    }
  }

  /** Returns a file if it is in memory; empty for everything else. Never blocks. */
  public Optional<TreeReply> getCached(TreePath path, long nowNanos) {
    StateImage newest = published.peek();
    Optional<TreeReply> known =
        TreeReader.fromCache(path, newest.tree(), newest.live().applier().recentNodes(), nowNanos);
    if (known.isPresent()) {
      countGet(true);
      return known;
    }
    StateImage image = published.acquire();
    try {
      Optional<TreeReply> seen = reader(image).getCached(path, nowNanos);
      if (seen.isPresent()) {
        countGet(true);
      }
      return seen;
    } finally {
      image.release();
    }
  }

  /** Counts a get that etcd would have made, but that is not needed here. */
  public void countGet(boolean success) {
    (success ? found : missed).incrementAndGet();
  }

  @Override
  public Scan scan(long index, Predicate<TreeEvent> filter) {
    TreeState now = published.peek().tree();
    if (Long.compareUnsigned(index, now.index()) > 0) {
      return new Scan(now.oldestIndex(), now.index(), Optional.empty());
    }
    return reading((reader, state) ->
        new Scan(state.oldestIndex(), state.index(), reader.firstEvent(index, filter)));
  }

  /** Returns all nodes of an internal namespace, hidden ones too, parents first. Does not count as a get. */
  public List<TreeNode> all(Namespace namespace) {
    return reading((reader, _) -> reader.all(namespace));
  }

  /** Returns the earliest expiration time; empty if no node has a TTL. */
  public OptionalLong firstExpiration() {
    return reading((reader, _) -> reader.firstExpiration());
  }

  /** Returns the statistics. Changes are counted for the cluster, and gets only for this process. */
  public TreeStats stats(long watchers) {
    return published.peek().tree().stats().plus(TreeCounter.GETS_SUCCESS, found.get())
        .plus(TreeCounter.GETS_FAIL, missed.get()).plus(TreeCounter.WATCHERS, watchers);
  }

  private static TreeReader reader(StateImage image) {
    return new TreeReader(image.reading(), image.tree(), image.live().applier().recentNodes());
  }

  private <A> A reading(BiFunction<TreeReader, TreeState, A> read) {
    StateImage image = published.acquire();
    try {
      return read.apply(reader(image), image.tree());
    } finally {
      image.release();
    }
  }
}

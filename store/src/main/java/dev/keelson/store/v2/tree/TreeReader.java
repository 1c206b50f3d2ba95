package dev.keelson.store.v2.tree;

import dev.keelson.store.engine.NotInMemory;
import dev.keelson.store.engine.RowReader;
import dev.keelson.store.engine.Rows;
import dev.keelson.store.v2.Action;
import dev.keelson.store.v2.Namespace;
import dev.keelson.store.v2.TreeCursor;
import dev.keelson.store.v2.TreeEvent;
import dev.keelson.store.v2.TreeNode;
import dev.keelson.store.v2.TreePart;
import dev.keelson.store.v2.TreePath;
import dev.keelson.store.v2.TreeRefusal;
import dev.keelson.store.v2.TreeReply;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/** Reads the tree from the rows of one snapshot. Thread-safe. */
public final class TreeReader {
  private final RowReader reading;
  private final TreeState state;
  private final RecentNodes recent;

  public TreeReader(RowReader reading, TreeState state, RecentNodes recent) {
    this.reading = reading;
    this.state = state;
    this.recent = recent;
  }

  /** Returns a file from the cache of nodes; empty for everything else. */
  public static Optional<TreeReply> fromCache(TreePath path, TreeState state, RecentNodes recent, long nowNanos) {
    NodeRow row = recent.at(path, state.index());
    return row == null || row.dir() ? Optional.empty()
        : Optional.of(getReply(state, row.toChildlessNode(path, nowNanos)));
  }

  /** Returns a node; empty for a directory whose listing exceeds {@code heldBytesMax}. */
  public Optional<TreeReply> get(TreePath path, boolean recursive, long nowNanos, long heldBytesMax) {
    return switch (find(path)) {
      case LookupResult.Blocked(var file) -> Optional.of(refused(TreeRefusal.Code.NOT_DIR, file));
      case LookupResult.Missing(var first) -> Optional.of(refused(TreeRefusal.Code.KEY_NOT_FOUND, first));
      case LookupResult.Found(var row) -> {
        if (!row.dir()) {
          yield Optional.of(getReply(state, row.toChildlessNode(path, nowNanos)));
        }
        try (var walk = new DirectoryWalk(reading, path, row, recursive, nowNanos)) {
          yield Listing.of(walk, heldBytesMax).map(node -> getReply(state, node));
        }
      }
    };
  }

  /** Returns a file if it is in memory; empty for everything else. Never blocks. */
  public Optional<TreeReply> getCached(TreePath path, long nowNanos) {
    if (path.isRoot()) {
      return Optional.empty();
    }
    try {
      byte[] bytes = reading.getFromMemory(TreeRowKey.node(path));
      if (bytes == null) {
        return Optional.empty();
      }
      NodeRow row = NodeRow.decode(bytes);
      recent.cache(path, row, state.index());
      return row.dir() ? Optional.empty() : Optional.of(getReply(state, row.toChildlessNode(path, nowNanos)));
    } catch (NotInMemory _) {
      return Optional.empty();
    }
  }

  /** Streams the listing of a directory, which must exist. */
  public TreeCursor list(TreePath path, boolean recursive, long nowNanos) {
    if (!(find(path) instanceof LookupResult.Found(var row) && row.dir())) {
      throw new IllegalArgumentException("no directory at " + path);
    }
    return new WalkCursor(new DirectoryWalk(reading, path, row, recursive, nowNanos));
  }

  private record WalkCursor(DirectoryWalk walk) implements TreeCursor {
    @Override
    public Optional<TreePart> next() {
      return Optional.ofNullable(walk.next());
    }

    @Override
    public void close() {
      walk.close();
    }
  }

  private LookupResult find(TreePath path) {
    return new NodeLookup(at -> {
      byte[] row = reading.get(TreeRowKey.node(at));
      return row == null ? null : NodeRow.decode(row);
    }).find(path);
  }

  private static TreeReply getReply(TreeState state, TreeNode node) {
    return new TreeReply.Succeeded(state.index(), new TreeEvent(Action.GET, node, Optional.empty(), false));
  }

  /** Returns every node of a namespace except its root, hidden ones too, parents first. */
  public List<TreeNode> all(Namespace namespace) {
    byte[] root = TreeRowKey.node(TreePath.root(namespace));
    var nodes = new ArrayList<TreeNode>();
    try (Rows rows = reading.rows(TreeRowKey.descendantsStart(root), TreeRowKey.descendantsEnd(root))) {
      for (; rows.valid(); rows.next()) {
        nodes.add(NodeRow.decode(rows.value()).toChildlessNode(TreeRowKey.nodePath(rows.key(0)), 0));
      }
    }
    return nodes;
  }

  /** Returns the first event from {@code index} on, up to the newest, that {@code filter} accepts. */
  public Optional<TreeEvent> firstEvent(long index, Predicate<TreeEvent> filter) {
    try (Rows rows = reading.rows(TreeRowKey.event(index), TreeRowKey.event(Long.MAX_VALUE))) {
      for (; rows.valid(); rows.next()) {
        TreeEvent event = EventRow.decode(rows.value());
        if (filter.test(event)) {
          return Optional.of(event);
        }
      }
    }
    return Optional.empty();
  }

  /** Returns the earliest expiration; empty if no node has a TTL. */
  public OptionalLong firstExpiration() {
    try (Rows rows = reading.rows(TreeRowKey.ttlStart(Long.MIN_VALUE), TreeRowKey.ttlEnd())) {
      return rows.valid() ? OptionalLong.of(TreeRowKey.ttlExpiration(rows.key(0))) : OptionalLong.empty();
    }
  }

  private TreeReply refused(TreeRefusal.Code code, TreePath cause) {
    return new TreeReply.Refused(new TreeRefusal(code, cause.text(), state.index()));
  }
}

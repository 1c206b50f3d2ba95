package dev.keelson.store.v2.tree;

import dev.keelson.store.model.Bytes;
import dev.keelson.store.v2.Action;
import dev.keelson.store.v2.TreeCommand;
import dev.keelson.store.v2.TreeEvent;
import dev.keelson.store.v2.TreePath;
import dev.keelson.store.v2.TreeRefusal;
import dev.keelson.store.v2.TreeReply;
import dev.keelson.store.v2.TtlOptions;
import java.util.Optional;

/** Changes existing nodes, which keep their created index: update, compare and swap. */
final class Updater {
  private Updater() {}

  static TreeReply update(TreeDraft draft, TreeCommand.Update update) {
    TreePath path = update.path();
    if (path.isRoot()) {
      return draft.rootReadOnly();
    }
    return switch (draft.nodes().find(path)) {
      case LookupResult.Blocked blocked -> draft.blocked(blocked);
      case LookupResult.Missing missing -> draft.missing(missing);
      case LookupResult.Found(var old) -> old.dir() && !update.value().isEmpty()
          ? draft.refuse(TreeRefusal.Code.NOT_FILE, path)
          : write(draft, Action.UPDATE, path, old, update.value(), update.ttl());
    };
  }

  static TreeReply compareAndSwap(TreeDraft draft, TreeCommand.CompareAndSwap swap) {
    TreePath path = swap.path();
    if (path.isRoot()) {
      return draft.rootReadOnly();
    }
    return switch (draft.nodes().find(path)) {
      case LookupResult.Blocked blocked -> draft.blocked(blocked);
      case LookupResult.Missing missing -> draft.missing(missing);
      case LookupResult.Found(var old) -> {
        if (old.dir()) {
          yield draft.refuse(TreeRefusal.Code.NOT_FILE, path);
        }
        Optional<Bytes> mismatch = Mismatch.of(swap.comparison(), old);
        yield mismatch.isPresent()
            ? draft.refuse(TreeRefusal.Code.TEST_FAILED, mismatch.get())
            : write(draft, Action.COMPARE_AND_SWAP, path, old, swap.value(), swap.ttl());
      }
    };
  }

  /**
   * A directory keeps its modified index although the event shows the new one. etcd does the same, because it writes
   * the index together with the value, and a directory has none.
   */
  private static TreeReply write(TreeDraft draft, Action action, TreePath path, NodeRow old, Bytes value,
      TtlOptions ttl) {
    long index = draft.nextIndex();
    NodeRow written = old.dir() ? old : old.withValue(ttl.refresh() ? old.value() : value, index);
    NodeRow row = written.withExpiration(ttl.expirationNanos());
    draft.nodes().put(path, row, old);
    return draft.recordEvent(new TreeEvent(action, row.withValue(row.value(), index)
        .toChildlessNode(path, ttl.nowNanos()),
        Optional.of(old.toChildlessNode(path, ttl.nowNanos())), ttl.refresh()));
  }
}

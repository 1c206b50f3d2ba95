package dev.keelson.store.v2.tree;

import dev.keelson.store.model.Bytes;
import dev.keelson.store.v2.TreeChange;
import dev.keelson.store.v2.TreeEvent;
import dev.keelson.store.v2.TreePath;
import dev.keelson.store.v2.TreeRefusal;
import dev.keelson.store.v2.TreeReply;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** The changes of one log entry to the tree, before they are written. Only the applying thread uses it. */
final class TreeDraft {
  private final TreeState before;
  private final TreeRows rows;
  private final Nodes nodes;
  private final StatsCounter statsCounter;
  private final List<TreeChange> changes = new ArrayList<>();
  private long index;

  TreeDraft(TreeState before, TreeRows rows, RecentNodes recent, ExpiryFloor floor) {
    this.before = before;
    this.rows = rows;
    this.nodes = new Nodes(rows, recent, this::index, floor);
    this.statsCounter = new StatsCounter(before.stats());
    this.index = before.index();
  }

  TreeRows rows() {
    return rows;
  }

  Nodes nodes() {
    return nodes;
  }

  StatsCounter statsCounter() {
    return statsCounter;
  }

  long index() {
    return index;
  }

  long nextIndex() {
    return index + 1;
  }

  TreeReply recordEvent(TreeEvent event) {
    return recordEvent(new TreeChange(event, Optional.of(List.of())));
  }

  TreeReply recordEvent(TreeChange change) {
    index = change.event().index();
    changes.add(change);
    return new TreeReply.Succeeded(index, change.event());
  }

  TreeReply refuse(TreeRefusal.Code code, Bytes cause) {
    return new TreeReply.Refused(new TreeRefusal(code, cause, index));
  }

  TreeReply refuse(TreeRefusal.Code code, TreePath cause) {
    return refuse(code, cause.text());
  }

  TreeReply rootReadOnly() {
    return refuse(TreeRefusal.Code.ROOT_READ_ONLY, Bytes.utf8("/"));
  }

  TreeReply missing(LookupResult.Missing missing) {
    return refuse(TreeRefusal.Code.KEY_NOT_FOUND, missing.first());
  }

  TreeReply blocked(LookupResult.Blocked blocked) {
    return refuse(TreeRefusal.Code.NOT_DIR, blocked.file());
  }

  List<TreeChange> changes() {
    return changes;
  }

  /** Writes the entry's state row and events, and deletes the events that have become too old. */
  TreeState finish() {
    var after = new TreeState(index, statsCounter.stats());
    if (after.equals(before)) {
      return before;
    }
    for (TreeChange change : changes) {
      if (change.event().index() >= after.oldestIndex()) {
        rows.untrackedBatch().put(TreeRowKey.event(change.event().index()), EventRow.encode(change.event()));
      }
    }
    long keptBefore = Math.min(after.oldestIndex() - 1, before.index());
    for (long old = Math.max(1, before.oldestIndex()); old <= keptBefore; old++) {
      rows.untrackedBatch().deleteOnlyVersion(TreeRowKey.event(old));
    }
    rows.untrackedBatch().put(TreeState.rowKey(), after.encode());
    return after;
  }

  /** Returns the earliest expiration that this entry has set. */
  OptionalLong firstExpiration() {
    return changes.stream().map(TreeChange::event).mapToLong(event -> event.node().lifetime().expirationNanos())
        .filter(nanos -> nanos != 0).min();
  }
}

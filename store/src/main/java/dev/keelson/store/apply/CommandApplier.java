package dev.keelson.store.apply;

import dev.keelson.store.command.Command;
import dev.keelson.store.command.LogPosition;
import dev.keelson.store.command.Refusal;
import dev.keelson.store.command.Reply;
import dev.keelson.store.command.Submission;
import dev.keelson.store.engine.Batch;
import dev.keelson.store.engine.Engine;
import dev.keelson.store.row.StateRow;
import dev.keelson.store.row.Usage;
import dev.keelson.store.v2.tree.RecentNodes;
import dev.keelson.store.v2.tree.TreeApplier;
import dev.keelson.store.v2.tree.TreeOutcome;
import dev.keelson.store.v2.tree.TreeState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Applies log entries to an engine, each in one batch unless it is very large. Only the applying thread calls it,
 * except for {@link #addedBytes} and {@link #recentNodes}.
 */
public final class CommandApplier implements AutoCloseable {
  /**
   * The factor by which later parts of an entry are smaller than the first. RocksDB puts a whole write into one
   * memtable regardless of its size limit, and limits only the number of memtables.
   */
  private static final int LATER_PARTS_DIVISOR = 16;

  /** The factor by which the key filter is smaller than the cache of recent versions. */
  private static final int FILTER_DIVISOR = 16;

  private final Engine engine;
  private final AlarmApplier alarms;
  private final AuthApplier auth;
  private final TreeApplier tree;
  private final RecentVersions recent;
  private final KeyFilter filter;
  private final LargeEntryHooks parts;
  private final long writeBytes;
  private final Batch batch = new Batch(this::writePartIfFull);
  private final AtomicLong addedBytes;
  private boolean inParts;
  private StateRow state;

  /** The two sizes are those of {@code StoreSettings}. */
  public CommandApplier(
      Engine engine, StateRow state, TreeState treeState, long recentBytes, LargeEntryHooks parts, long writeBytes) {
    this.engine = engine;
    this.parts = parts;
    this.writeBytes = writeBytes;
    this.state = state;
    this.addedBytes = new AtomicLong(Usage.added(engine, state));
    this.tree = new TreeApplier(treeState);
    this.alarms = new AlarmApplier(engine.newest());
    this.auth = new AuthApplier(engine.newest());
    this.recent = new RecentVersions(recentBytes);
    this.filter = new KeyFilter(recentBytes / FILTER_DIVISOR);
  }

  public StateRow state() {
    return state;
  }

  /** Returns the added bytes of {@link Usage}. */
  public long addedBytes() {
    return addedBytes.get();
  }

  public TreeState treeState() {
    return tree.state();
  }

  public RecentNodes recentNodes() {
    return tree.recent();
  }

  /** Applies an entry. After an exception, the entry is not applied, and this applier must not be used again. */
  public Outcome apply(LogPosition at, List<Submission> submissions) {
    requireNext(at);
    filter.maintain(engine.applying(), state.keyCount());
    var draft = new Draft(state, engine.applying(), batch, recent, filter);
    tree.begin(engine.applying(), batch);
    var replies = new ArrayList<Reply>(submissions.size());
    for (Submission submission : submissions) {
      replies.add(apply(draft, submission.command(), submission.replyWanted()));
    }
    TreeOutcome treeOutcome = tree.finish();
    StateRow next = draft.stateAt(at);
    if (draft.bytesAdded() != 0 || next.revision() != state.revision() || next.compactedTo() != state.compactedTo()) {
      Usage.putAdded(batch, addedBytes.addAndGet(draft.bytesAdded()), next);
    }
    write(next);
    draft.pendingKeys().updateCache(recent);
    return new Outcome(state, replies, draft.commits(), draft.effects(), treeOutcome);
  }

  public StateRow skip(LogPosition at) {
    requireNext(at);
    write(new StateRow(state.revision(), state.compactedTo(), state.keyCount(), at));
    return state;
  }

  @Override
  public void close() {
    batch.close();
  }

  private Reply apply(Draft draft, Command command, boolean replyWanted) {
    Optional<Refusal> refusal = alarms.refusal(command).or(() -> RestoreApplier.refusal(draft, command));
    if (refusal.isPresent()) {
      return new Reply.Refused(draft.revision(), refusal.get());
    }
    return switch (command) {
      case Command.Put put -> PutApplier.put(draft, put);
      case Command.DeleteRange delete -> DeleteApplier.delete(draft, delete, replyWanted);
      case Command.Txn txn -> TxnRunner.run(draft, txn, replyWanted);
      case Command.Compact(long revision) -> compact(draft, revision);
      case Command.GrantLease grant -> LeaseApplier.grant(draft, grant);
      case Command.RevokeLease(long id) -> LeaseApplier.revoke(draft, id);
      case Command.CheckpointLeases checkpoint -> LeaseApplier.checkpoint(draft, checkpoint);
      case Command.RaiseAlarm(var alarm) -> alarms.raise(draft, alarm);
      case Command.DisarmAlarm(var alarm) -> alarms.disarm(draft, alarm);
      case Command.BootstrapMembers bootstrap -> MemberApplier.bootstrap(draft, tree, bootstrap);
      case Command.PublishMember publish -> MemberApplier.publish(draft, tree, publish);
      case Command.AddMember(var member, int learnersMax) -> MemberApplier.add(draft, tree, member, learnersMax);
      case Command.RemoveMember(long id) -> MemberApplier.remove(draft, tree, id);
      case Command.PromoteMember(long id) -> MemberApplier.promote(draft, tree, id);
      case Command.ChangeMember change -> MemberApplier.change(draft, tree, change);
      case Command.RaiseFormat raise -> FormatApplier.raise(draft, tree, raise);
      case Command.Tree(var change) -> new Reply.Tree(draft.revision(), tree.apply(change));
      case Command.Restore(var part) -> RestoreApplier.restore(draft, part);
      case Command.Auth(var change) -> auth.apply(draft, change);
    };
  }

  /** Logical compaction: reads below the revision are refused. Each member deletes the rows in the background. */
  private static Reply compact(Draft draft, long revision) {
    if (revision <= draft.compactedTo()) {
      return new Reply.Refused(draft.revision(), new Refusal.Compacted(revision, draft.compactedTo()));
    }
    if (revision > draft.revision()) {
      return new Reply.Refused(draft.revision(), new Refusal.FutureRevision(revision, draft.revision()));
    }
    draft.compact(revision);
    return new Reply.Done(draft.revision());
  }

  private void write(StateRow next) {
    batch.put(StateRow.rowKey(), next.encode());
    engine.write(batch);
    batch.clear();
    state = next;
    if (inParts) {
      engine.applying().unpin();
      parts.end();
      inParts = false;
    }
  }

  /** Writes a full batch early. The rest of the entry still reads the state from before the entry. */
  private void writePartIfFull(long bytes) {
    if (bytes <= (inParts ? writeBytes / LATER_PARTS_DIVISOR : writeBytes)) {
      return;
    }
    if (!inParts) {
      inParts = true;
      parts.begin();
      engine.applying().pin();
    }
    engine.write(batch);
    batch.clear();
    parts.written();
  }

  private void requireNext(LogPosition at) {
    if (at.index() <= state.applied().index()) {
      throw new IllegalArgumentException("entry " + at + " is out of order: " + state.applied()
          + " is already applied");
    }
  }
}

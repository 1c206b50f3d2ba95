package dev.keelson.raft.ratis;

import dev.keelson.raft.FaultHandler;
import dev.keelson.raft.apply.EntryApplier;
import dev.keelson.raft.disk.LogFiles;
import dev.keelson.raft.ratis.internal.RatisInternals;
import dev.keelson.raft.ratis.rpc.Failpoint;
import dev.keelson.raft.ratis.rpc.MemberIds;
import dev.keelson.store.command.LogPosition;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;

/** Adapts Ratis' state machine interface to the applier and the replica. Thread-safe; Ratis' threads call it. */
final class RatisStateMachine extends BaseStateMachine {
  private final EntryApplier applier;
  private final FaultHandler faults;
  private final Events events;
  private final LogFiles files;
  private final Consumer<Failpoint> failpoints;
  private final AtomicReference<@Nullable RatisInternals> internals = new AtomicReference<>();
  /** The last entry that the state has on disk. */
  private final AtomicReference<LogPosition> durable;
  private final AtomicReference<@Nullable TermIndex> unfinished = new AtomicReference<>();
  private final AtomicReference<@Nullable Thread> logWorker = new AtomicReference<>();

  /** Callbacks to the replica. They must not block. */
  interface Events {
    void leadershipChanged();

    /** An entry is committed and about to be applied here. */
    void committed(long index);

    /**
     * The leader no longer has the entries that this member needs.
     *
     * @return completes with the position of the checkpoint that has been installed instead
     */
    CompletableFuture<LogPosition> installCheckpoint(long leaderId);
  }

  RatisStateMachine(EntryApplier applier, LogPosition applied, FaultHandler faults, Events events, LogFiles files,
      Consumer<Failpoint> failpoints) {
    this.applier = applier;
    this.faults = faults;
    this.events = events;
    this.files = files;
    this.failpoints = failpoints;
    this.durable = new AtomicReference<>(applied);
  }

  void start(RatisInternals started) {
    internals.set(started);
  }

  void markDurable(LogPosition position) {
    durable.set(position);
    failpoints.accept(Failpoint.BEFORE_PURGE);
  }

  @Override
  public void initialize(RaftServer server, RaftGroupId group, RaftStorage storage) throws IOException {
    super.initialize(server, group, storage);
    RatisInternals.replaceVoteFile(
        storage, storage.getStorageDir().getCurrentDir().toPath().resolve(LogFiles.VOTE), faults);
    LogPosition applied = durable.get();
    if (applied.index() >= 0) {
      setLastAppliedTermIndex(termIndex(applied));
    }
    getLifeCycle().startAndTransition(() -> { });
  }

  @Override
  public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
    apply(transaction.getLogEntry());
    return CompletableFuture.completedFuture(Message.EMPTY);
  }

  /** Applies an entry with commands. */
  void apply(LogEntryProto entry) {
    LogPosition at = new LogPosition(entry.getTerm(), entry.getIndex());
    applyOrFault(at, () -> {
      failpoints.accept(Failpoint.BEFORE_APPLY);
      events.committed(at.index());
      applier.apply(at, entry.getStateMachineLogEntry().getLogData().toByteArray());
      failpoints.accept(Failpoint.AFTER_APPLY);
    });
  }

  @Override
  public void notifyConfigurationChanged(long term, long index, RaftConfigurationProto configuration) {
    failpoints.accept(Failpoint.AFTER_CONFIGURATION_SAVE);
  }

  @Override
  public void notifyTermIndexUpdated(long term, long index) {
    LogPosition at = new LogPosition(term, index);
    applyOrFault(at, () -> applier.skip(at));
  }

  @Override
  public void notifyLeaderReady() {
    events.leadershipChanged();
  }

  @Override
  public void notifyNotLeader(Collection<TransactionContext> pending) {
    events.leadershipChanged();
  }

  @Override
  public void notifyLeaderChanged(RaftGroupMemberId member, RaftPeerId leader) {
    events.leadershipChanged();
  }

  /** Ratis is about to fsync entries. The file's directory entry must be on disk too, or they could be lost. */
  @Override
  public CompletableFuture<Void> flush(long index) {
    logWorker.set(Thread.currentThread());
    failpoints.accept(Failpoint.BEFORE_FSYNC);
    try {
      RatisInternals ratis = internals.get();
      if (ratis == null || ratis.adoptSegment()) {
        files.forceNewSegment();
      }
      return CompletableFuture.completedFuture(null);
    } catch (IOException failed) {
      return CompletableFuture.failedFuture(failed);
    }
  }

  /** Whether the caller is Ratis' log worker, which calls {@link #flush} before it reports a write as complete. */
  boolean onLogWorker() {
    return Thread.currentThread().equals(logWorker.get());
  }

  @Override
  public void notifyLogFailed(Throwable cause, @Nullable LogEntryProto failed) {
    faults.logUnwritable(cause);
  }

  @Override
  public CompletableFuture<TermIndex> notifyInstallSnapshotFromLeader(RoleInfoProto role, TermIndex first) {
    RaftPeerId leader = RaftPeerId.valueOf(role.getFollowerInfo().getLeaderInfo().getId().getId());
    failpoints.accept(Failpoint.BEFORE_CHECKPOINT_FETCH);
    return events.installCheckpoint(MemberIds.of(leader)).thenApply(position -> {
      failpoints.accept(Failpoint.AFTER_CHECKPOINT_INSTALL);
      durable.set(position);
      unfinished.set(first);
      return termIndex(position);
    });
  }

  /** Ratis requires this before {@link #reinitialize}. The applying thread calls both, so nothing else must pause. */
  @Override
  public void pause() {
    getLifeCycle().transition(LifeCycle.State.PAUSING);
    getLifeCycle().transition(LifeCycle.State.PAUSED);
  }

  /** Continues after the checkpoint, which is installed already. */
  @Override
  public void reinitialize() {
    unfinished.set(null);
    setLastAppliedTermIndex(termIndex(durable.get()));
    getLifeCycle().startAndTransition(() -> { });
  }

  /** Returns the leader's first entry at the time of its offer, while Ratis has not resumed from the checkpoint. */
  Optional<TermIndex> unfinishedInstall() {
    return Optional.ofNullable(unfinished.get());
  }

  @Override
  public @Nullable SnapshotInfo getLatestSnapshot() {
    LogPosition position = durable.get();
    return position.index() < 0 ? null : new Durable(termIndex(position));
  }

  private void applyOrFault(LogPosition at, Runnable change) {
    try {
      change.run();
      updateLastAppliedTermIndex(at.term(), at.index());
    } catch (RuntimeException | Error failure) {
      faults.fault("entry " + at.index() + " of term " + at.term() + " cannot be applied", failure);
      throw failure;
    }
  }

  private static TermIndex termIndex(LogPosition position) {
    return TermIndex.valueOf(position.term(), position.index());
  }

  private record Durable(TermIndex position) implements SnapshotInfo {
    @Override
    public TermIndex getTermIndex() {
      return position;
    }

    @Override
    public List<FileInfo> getFiles() {
      return List.of();
    }
  }
}

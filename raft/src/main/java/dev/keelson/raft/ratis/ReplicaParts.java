package dev.keelson.raft.ratis;

import dev.keelson.base.time.Time;
import dev.keelson.raft.FaultHandler;
import dev.keelson.raft.Participation;
import dev.keelson.raft.ReplicaDependencies;
import dev.keelson.raft.ReplicaSettings;
import dev.keelson.raft.apply.EntryApplier;
import dev.keelson.raft.checkpoint.LogKeeper;
import dev.keelson.raft.disk.LogFiles;
import dev.keelson.raft.leadership.FailureDetector;
import dev.keelson.raft.leadership.Leadership;
import dev.keelson.raft.leadership.MemberRole;
import dev.keelson.raft.proposal.LogWriter;
import dev.keelson.raft.proposal.PendingProposals;
import dev.keelson.raft.proposal.Proposer;
import dev.keelson.raft.ratis.rpc.ApplyBacklog;
import dev.keelson.raft.ratis.rpc.AsideGate;
import dev.keelson.raft.ratis.rpc.EarlyPreVotes;
import dev.keelson.raft.ratis.rpc.FollowerExecutor;
import dev.keelson.raft.ratis.rpc.OldCopyCheck;
import dev.keelson.raft.ratis.rpc.PeerRpc;
import dev.keelson.raft.ratis.rpc.WatcherReport;
import dev.keelson.raft.read.AppliedIndex;
import dev.keelson.raft.read.ConfirmationRounds;
import dev.keelson.raft.read.LeaderQuerySender;
import dev.keelson.raft.read.ReadIndexQueue;
import dev.keelson.raft.wire.NettyLoop;
import dev.keelson.store.command.LogPosition;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

/**
 * Builds Ratis' server and the parts that propose and read through it. The server calls back into these parts, but not
 * before {@link RatisNode#start}. The replica's loop owns the parts; the callbacks are thread-safe.
 */
final class ReplicaParts implements LogKeeper.Log, RatisStateMachine.Events {
  final long selfId;
  final Transport transport;
  final AppliedIndex applied = new AppliedIndex();
  final ApplyBacklog backlog;
  final WatcherReport watchers = new WatcherReport();
  final AsideGate aside = new AsideGate();
  final PendingProposals proposals;
  final RatisNode node;
  final Leadership leadership;
  final FailureDetector failureDetector;
  final ConfirmationRounds rounds;
  final Proposer proposer;
  final ReadIndexQueue reads;
  final LeaderQuerySender leaderQueries;
  private final LogWriter writer;
  private final LogFiles files;
  private final LogKeeper keeper;
  private final ApplyProgress progress;

  ReplicaParts(ReplicaSettings settings, ReplicaDependencies dependencies, Time time, RandomGenerator random,
      LocalState state, Transport transport, LogKeeper keeper) throws IOException {
    this.transport = transport;
    this.keeper = keeper;
    selfId = settings.memberId();
    files = state.files();
    NettyLoop loop = transport.loop;
    LogPosition position = state.gate().applied();
    applied.advance(position.index());
    backlog = new ApplyBacklog(loop, applied);
    proposals = new PendingProposals(random, time);
    progress = new ApplyProgress(this, keeper);

    FaultHandler faults = dependencies.faults();
    var machine = new RatisStateMachine(new EntryApplier(state.gate(), proposals, selfId, progress), position, faults,
        this, files, transport.failpoints);
    var earlyPreVotes = new EarlyPreVotes(transport.listener::hasDisconnected, time, settings.electionTimeout());
    node = RatisNode.create(settings, machine, new PeerRpc.Parts(transport.links, transport.listener, settings.listen(),
        transport.appenders, new FollowerExecutor(loop), watchers, backlog, transport.emptyMember,
        new OldCopyCheck(selfId, faults), files, aside, earlyPreVotes, faults), state.contents());

    var calls = new LeaderCalls(transport.links, transport.emptyMember);
    leadership = new Leadership(loop, time, node::memberRole, transport.links::isConnected, dependencies.listener(),
        settings.electionTimeout());
    failureDetector = new FailureDetector(loop, time,
        new FailureDetectorGroup(leadership, node, transport, earlyPreVotes), selfId, settings.electionTimeout());
    rounds = new ConfirmationRounds(loop, leadership, transport.appenders);
    proposer = new Proposer(loop, time, proposals, leadership, calls::forward, selfId);
    writer = new LogWriter(loop, leadership, proposer, node.appends(), selfId);
    reads = new ReadIndexQueue(loop, time, leadership, rounds::confirm, calls::readIndex, applied);
    leaderQueries = new LeaderQuerySender(loop, time, leadership, rounds, dependencies.queries(), calls::queryLeader);
    connect();
  }

  /** Rereads the role, and fails the requests that have timed out. */
  void tick() {
    leadership.refresh(selfId);
    proposer.expireOverdue();
    reads.expireOverdue();
    leaderQueries.expireOverdue();
  }

  void participate(Participation participation) {
    aside.setClosed(participation == Participation.ASIDE);
    keeper.useReserve(participation == Participation.NEEDED);
  }

  void stop() {
    leadership.resign();
    proposer.stop();
    reads.stop();
    leaderQueries.stop();
  }

  @Override
  public void leadershipChanged() {
    transport.loop.post(() -> leadership.refresh(selfId));
  }

  @Override
  public void committed(long index) {
    transport.appenders.committed(index);
  }

  @Override
  public CompletableFuture<LogPosition> installCheckpoint(long leaderId) {
    return keeper.install(leaderId, progress::checkpointInstalled);
  }

  @Override
  public void markDurable(LogPosition position) {
    node.markDurable(position);
  }

  @Override
  public void purge(long index) {
    node.purge(index);
  }

  @Override
  public long firstNeededIndex() {
    return transport.appenders.firstNeededIndex();
  }

  @Override
  public boolean exceeds(long bytesMax) throws IOException {
    return files.exceeds(bytesMax);
  }

  private void connect() {
    transport.appenders.setResponseListener((member, connection, number, term) ->
        transport.loop.post(() -> rounds.onResponse(member, connection, number, term)));
    proposer.whileLeading(writer::writePending);
    leadership.addListener(_ -> node.appends().roleChanged());
    leadership.addListener(_ -> rounds.roleChanged());
    leadership.addListener(this::reconnect);
    leadership.addListener(_ -> writer.writePending());
    leadership.addListener(_ -> proposer.sendPending());
    leadership.addListener(_ -> reads.roleChanged());
    leadership.addListener(_ -> leaderQueries.roleChanged());
    leadership.addListener(_ -> failureDetector.tick());
    transport.listener.onDisconnect(() -> {
      if (leadership.memberRole() instanceof MemberRole.Following) {
        failureDetector.tick();
      }
    });
    LeaderCalls.serve(transport.listener, transport.appenders, writer, rounds, leaderQueries);
  }

  private void reconnect(MemberRole memberRole) {
    if (memberRole instanceof MemberRole.Following(long _, long leader)) {
      transport.links.reconnect(leader);
    }
  }
}

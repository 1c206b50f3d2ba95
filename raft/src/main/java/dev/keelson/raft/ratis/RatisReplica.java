package dev.keelson.raft.ratis;

import dev.keelson.base.time.Time;
import dev.keelson.raft.AppendStats;
import dev.keelson.raft.MemberLoss;
import dev.keelson.raft.Participation;
import dev.keelson.raft.PeerStats;
import dev.keelson.raft.RaftStatus;
import dev.keelson.raft.Replica;
import dev.keelson.raft.ReplicaDependencies;
import dev.keelson.raft.ReplicaSettings;
import dev.keelson.raft.ReplicaStats;
import dev.keelson.raft.ReplicationException;
import dev.keelson.raft.ReplicationException.Kind;
import dev.keelson.raft.checkpoint.CheckpointSender;
import dev.keelson.raft.checkpoint.LogKeeper;
import dev.keelson.raft.disk.SupersededMembers;
import dev.keelson.raft.membership.Configuration;
import dev.keelson.raft.proposal.Limits;
import dev.keelson.raft.ratis.rpc.Failpoint;
import dev.keelson.raft.wire.Method;
import dev.keelson.raft.wire.PeerListener;
import dev.keelson.store.command.Command;
import dev.keelson.store.command.CommandCodec;
import dev.keelson.store.command.Reply;
import dev.keelson.store.model.Member;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A replica on Apache Ratis: starts and stops its parts, and passes calls on to them. Thread-safe. */
public final class RatisReplica implements Replica {
  private static final Logger LOG = LoggerFactory.getLogger(RatisReplica.class);

  /** A part of the two seconds that a shutdown may take. */
  private static final Duration HAND_OVER_TIMEOUT = Duration.ofMillis(800);
  private static final Duration VOTER_POLL = Duration.ofMillis(20);

  private final LocalState state;
  private final ReplicaParts parts;
  private final Transport transport;
  private final RatisNode node;
  private final ReplicaTicker ticker;
  private final LogKeeper keeper;
  private final CheckpointSender sender;
  private final int requestBytesMax;
  private final AtomicBoolean closed = new AtomicBoolean();

  private RatisReplica(ReplicaSettings settings, LocalState state, ReplicaParts parts, ReplicaTicker ticker,
      LogKeeper keeper, CheckpointSender sender) {
    this.state = state;
    this.parts = parts;
    this.transport = parts.transport;
    this.node = parts.node;
    this.ticker = ticker;
    this.keeper = keeper;
    this.sender = sender;
    this.requestBytesMax = Math.min(settings.requestBytesMax(), Limits.COMMAND_BYTES_MAX);
  }

  /**
   * Checks what this member has on disk, and builds its parts. They do nothing before {@link #start}.
   *
   * @throws IOException when the directory is not this member's, or is broken
   */
  public static RatisReplica open(
      ReplicaSettings settings, ReplicaDependencies dependencies, Time time, RandomGenerator random)
      throws IOException {
    return open(settings, dependencies, time, random, PeerListener.Admission.ALL, _ -> { });
  }

  /** Opens a replica with hooks for tests; {@code admission} decides which members may connect. */
  static RatisReplica open(
      ReplicaSettings settings, ReplicaDependencies given, Time time, RandomGenerator random,
      PeerListener.Admission admission, Consumer<Failpoint> failpoints) throws IOException {
    ReplicaDependencies dependencies = given.withFirstFaultOnly();
    LocalState state = LocalState.recover(settings, dependencies.applier());
    Transport transport = new Transport(settings, dependencies, time, admission,
        () -> state.contents().next() == 0 && dependencies.applier().applied().index() < 0, failpoints);
    LogKeeper keeper = new LogKeeper(
        state.gate(), transport.links, state.staging(), settings.snapshotEntries(), dependencies.faults());
    try {
      transport.listener.setSuperseded(new SupersededMembers(settings.checkpoints().resolveSibling("")).read());
      ReplicaParts parts = new ReplicaParts(settings, dependencies, time, random, state, transport, keeper);
      ReplicaTicker ticker = new ReplicaTicker(settings, dependencies, time, parts, state.contents());
      CheckpointSender sender = new CheckpointSender(dependencies.applier(), state.staging());
      transport.listener.onParts(Method.CHECKPOINT, sender::send);
      return new RatisReplica(settings, state, parts, ticker, keeper, sender);
    } catch (IOException | RuntimeException refused) {
      keeper.close();
      transport.close();
      throw refused;
    }
  }

  /**
   * Returns when this member listens and knows its log; a leader is found later. If it fails, the replica is closed.
   *
   * @throws IOException when an address cannot be listened on, or the log cannot be opened
   */
  public void start() throws IOException {
    try {
      node.start();
      if (state.begins()) {
        state.files().forceDirectories(); // the next start requires a log, even if only a checkpoint was received
      }
    } catch (IOException | RuntimeException refused) {
      closed.set(true);
      keeper.close();
      transport.close();
      throw refused;
    }
    ticker.start();
    if (state.replayed()) {
      keeper.save(); // or the log to replay would grow with each crash
    }
    if (!isRecovered()) {
      LOG.warn("this member was not stopped cleanly, and cannot tell whether entries {} to {} of its log are committed:"
          + " it refuses local reads and snapshots until it has a leader", parts.applied.index() + 1,
          state.goal().index());
    }
  }

  /** While {@code any} is true, the leader reports each commit to this member at once. {@code any} must not block. */
  public void reportWatchers(BooleanSupplier any) {
    parts.watchers.readFrom(any);
  }

  /** Frees the space of the log now instead of after further writes. Requires {@link #start}. Never blocks. */
  public void trimLog() {
    keeper.trim(parts);
  }

  /** Returns the directory of the cluster's log below the configured log directory. */
  public static Path directory(Path given, long clusterId) {
    return RatisProperties.storage(given).resolve(RatisNode.group(clusterId).toString());
  }

  @Override
  public CompletableFuture<Reply> propose(Command command, Duration timeout, Duration grace) {
    return propose(command, bytes -> parts.proposer.propose(bytes, timeout, grace));
  }

  @Override
  public CompletableFuture<Reply> proposeInTerm(long term, Command command, Duration timeout) {
    return propose(command, bytes -> parts.proposer.propose(bytes, term, timeout));
  }

  private CompletableFuture<Reply> propose(Command command, Function<byte[], CompletableFuture<Reply>> proposing) {
    byte[] bytes = CommandCodec.encode(command);
    if (bytes.length > requestBytesMax + Limits.COMMAND_OVERHEAD_BYTES) {
      return failed(
          Kind.TOO_LARGE, "a command of %d bytes exceeds the limit of %d".formatted(bytes.length, requestBytesMax));
    }
    return isServing() ? proposing.apply(bytes) : unavailable();
  }

  @Override
  public CompletableFuture<Void> readBarrier(Duration timeout, Duration grace) {
    return isServing() ? parts.reads.barrier(timeout, grace) : unavailable();
  }

  @Override
  public CompletableFuture<byte[]> queryLeader(byte[] query, Duration timeout) {
    return isServing() ? parts.leaderQueries.submit(query, timeout) : unavailable();
  }

  @Override
  public boolean isRecovered() {
    return state.isRecovered();
  }

  @Override
  public RaftStatus status() {
    return node.status(parts.applied.index());
  }

  @Override
  public ReplicaStats stats() {
    return new ReplicaStats(
        parts.proposals.failed(),
        parts.proposals.size(),
        parts.leadership.changes(),
        status().leaderId() != 0,
        keeper.flushes(),
        parts.rounds.repeated(),
        node.syncs(),
        sender.sent(),
        keeper.received(),
        parts.proposals.writes());
  }

  @Override
  public Map<Long, PeerStats> peerStats() {
    return transport.links.traffic().stats();
  }

  @Override
  public AppendStats appendStats() {
    return transport.traffic.stats();
  }

  @Override
  public void setMembers(List<Member> members, Set<Long> removed) {
    transport.loop.post(() -> {
      if (ticker.setMembers(members, removed)) {
        keeper.save(); // a restart needs the new peer URLs before it can apply the log
      }
    });
  }

  @Override
  public OptionalLong matchIndex(long memberId) {
    return status().leads() ? transport.appenders.matchIndex(memberId) : OptionalLong.empty();
  }

  @Override
  public Optional<Duration> connectedFor(long memberId) {
    return transport.links.connectedFor(memberId);
  }

  @Override
  public void onLostMembers(Consumer<Map<Long, MemberLoss>> listener) {
    parts.failureDetector.addListener(listener);
  }

  @Override
  public CompletableFuture<Void> awaitVoter(long memberId, Duration timeout) {
    CompletableFuture<Void> votes = new CompletableFuture<>();
    transport.loop.post(() -> checkVoter(memberId, votes));
    return votes.orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS).exceptionally(_ -> null);
  }

  private void checkVoter(long memberId, CompletableFuture<Void> votes) {
    if (node.configuration().settled() && isVoter(memberId)) {
      votes.complete(null);
    } else if (!votes.isDone()) {
      transport.loop.after(VOTER_POLL, () -> checkVoter(memberId, votes));
    }
  }

  @Override
  public CompletableFuture<Void> transferLeadership(long memberId, Duration timeout) {
    RaftStatus now = status();
    if (!now.leads()) {
      return failed(Kind.NOT_LEADER, "only the leader can transfer leadership");
    }
    if (!isVoter(memberId)) {
      return failed(Kind.BAD_TRANSFEREE, "member %x is not a voting member".formatted(memberId));
    }
    if (memberId == parts.selfId) {
      return CompletableFuture.completedFuture(null);
    }
    return ticker.group.transferTo(Set.of(memberId), timeout).exceptionallyCompose(
        _ -> failed(Kind.TIMED_OUT, "timed out transferring leadership to member %x".formatted(memberId)));
  }

  @Override
  public void avoidLeadership() {
    transport.loop.post(ticker.stepAside::avoidLeadership);
  }

  @Override
  public void reportDisk(boolean lowOnSpace, boolean mustStay) {
    transport.loop.post(() -> ticker.stepAside.reportDisk(lowOnSpace, mustStay));
  }

  @Override
  public Participation participation() {
    return ticker.stepAside.participation();
  }

  Configuration configuration() {
    return node.configuration();
  }

  /** Uses the newest configuration in this member's log, committed or not. */
  boolean isVoter(long memberId) {
    return node.isVoter(memberId);
  }

  @Override
  public void close() {
    if (!closed.compareAndSet(false, true)) {
      return;
    }
    handOver();
    ticker.stop();
    keeper.close();
    try {
      node.close();
      if (isRecovered()) {
        state.mark().stopped(state.gate().applied(), node.flushedIndex());
      }
    } catch (IOException failure) {
      LOG.warn("failed to close the Raft log cleanly", failure);
    }
    transport.close();
  }

  private void handOver() {
    if (!status().leads()) {
      return;
    }
    try {
      ticker.group.handOver(node.configuration().voters(), HAND_OVER_TIMEOUT).get();
    } catch (ExecutionException refused) {
      LOG.info("failed to transfer leadership before stopping: {}", String.valueOf(refused.getCause()));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean isServing() {
    return !closed.get() && !isAside();
  }

  private <T> CompletableFuture<T> unavailable() {
    return closed.get() ? failed(Kind.STOPPED, "this member is stopping")
        : failed(Kind.NO_LEADER, "this member has stepped aside, because it is short of disk space");
  }

  private static <T> CompletableFuture<T> failed(Kind kind, String message) {
    return CompletableFuture.failedFuture(new ReplicationException(kind, message));
  }
}

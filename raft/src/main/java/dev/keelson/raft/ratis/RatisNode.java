package dev.keelson.raft.ratis;

import dev.keelson.base.meter.Histogram;
import dev.keelson.raft.RaftStatus;
import dev.keelson.raft.ReplicaSettings;
import dev.keelson.raft.ReplicaSettings.Start;
import dev.keelson.raft.disk.LogFiles;
import dev.keelson.raft.leadership.MemberRole;
import dev.keelson.raft.membership.Configuration;
import dev.keelson.raft.ratis.internal.RatisInternals;
import dev.keelson.raft.ratis.rpc.LeaderAppends;
import dev.keelson.raft.ratis.rpc.MemberIds;
import dev.keelson.raft.ratis.rpc.PeerRpc;
import dev.keelson.store.command.LogPosition;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.NotificationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.util.ExitUtils;
import org.apache.ratis.util.ProtoUtils;

/** Wraps a Ratis server with its single group. Thread-safe, unless a method says otherwise. */
final class RatisNode implements AutoCloseable {
  /** The first half of the group's UUID, the second is the cluster id. */
  private static final long GROUP_ID_PREFIX = 0x6b65_656c_736f_6e00L;

  private final RaftServer server;
  private final RaftServer.Division division;
  private final RatisStateMachine machine;
  private final PeerRpc.Parts parts;
  private final Path directory;
  private final ClientId client = ClientId.randomId();
  private final ElectionPause electionPause;
  private final LeaderAppends appends;
  private final AtomicLong nextCall = new AtomicLong(1);
  /** Guarded by this, so that the log is not closed under {@link #finishInstall}. */
  private boolean closed;

  private RatisNode(
      RaftServer server, RaftServer.Division division, RatisStateMachine machine, PeerRpc.Parts parts, Path directory) {
    this.server = server;
    this.division = division;
    this.machine = machine;
    this.parts = parts;
    this.directory = directory;
    this.electionPause = new ElectionPause(division);
    this.appends = new LeaderAppends(parts.appenders());
  }

  /** Creates the server, which neither opens its log nor calls the machine before {@link #start}. */
  static RatisNode create(
      ReplicaSettings settings, RatisStateMachine machine, PeerRpc.Parts parts, LogFiles.Contents contents)
      throws IOException {
    ExitUtils.disableSystemExit(); // otherwise a failed bind exits the process silently
    RatisInternals.requireAll();
    Parameters parameters = new Parameters();
    parameters.put(PeerRpc.Parts.KEY, parts, PeerRpc.Parts.class);
    RaftGroupId group = RaftGroupId.valueOf(group(settings.clusterId()));
    RaftServer server = RaftServer.newBuilder()
        .setServerId(MemberIds.of(settings.memberId()))
        .setGroup(RaftGroup.valueOf(group, settings.start() == Start.JOINS ? List.of() : initialPeers(settings)))
        .setStateMachine(machine)
        .setProperties(RatisProperties.of(settings, contents.entryBytesMax()))
        .setParameters(parameters)
        .setOption(RaftStorage.StartupOption.RECOVER)
        .build();
    try {
      RaftServer.Division division = server.getDivision(group);
      parts.steps().install(division, machine::onLogWorker);
      parts.appenders().setDivision(division);
      return new RatisNode(server, division, machine, parts, settings.directory());
    } catch (IOException | RuntimeException refused) {
      server.close();
      throw startFailure(settings.directory(), refused);
    }
  }

  /** Listens for other members, and opens the log. A server that fails to start is closed. */
  void start() throws IOException {
    try {
      parts.peerListener().open(parts.listen());
    } catch (IOException bindFailure) {
      server.close();
      throw bindFailure;
    }
    try {
      RatisInternals.ignorePauses(server);
      server.start();
      RatisInternals internals = new RatisInternals(division, machine::apply);
      machine.start(internals);
      appends.start(internals);
    } catch (IOException | RuntimeException refused) {
      server.close();
      parts.peerListener().close();
      throw startFailure(directory, refused);
    }
  }

  private static IOException startFailure(Path directory, Exception cause) {
    return new IOException("failed to start the Raft log in %s: %s".formatted(directory, cause), cause);
  }

  static LogFiles files(ReplicaSettings settings) {
    return new LogFiles(storage(settings), settings.fsync());
  }

  static Path storage(ReplicaSettings settings) {
    return RatisReplica.directory(settings.directory(), settings.clusterId()).resolve("current");
  }

  MemberRole memberRole() {
    DivisionInfo info = division.getInfo();
    long term = info.getCurrentTerm();
    if (!info.isAlive()) {
      return new MemberRole.Leaderless(term);
    }
    boolean leads = info.isLeaderReady();
    RaftPeerId leader = info.getLeaderId();
    // Ratis gives up leadership before it moves on to another term, so a leader seen within one term led it.
    if (info.getCurrentTerm() != term || leader == null) {
      return new MemberRole.Leaderless(term);
    }
    if (leader.equals(division.getId())) {
      return leads ? new MemberRole.Leading(term) : new MemberRole.Leaderless(term);
    }
    return new MemberRole.Following(term, MemberIds.of(leader));
  }

  RaftStatus status(long appliedIndex) {
    DivisionInfo info = division.getInfo();
    return new RaftStatus(
        info.getCurrentTerm(),
        MemberIds.of(info.getLeaderId()),
        info.isLeaderReady(),
        Math.max(division.getRaftLog().getLastCommittedIndex(), appliedIndex),
        appliedIndex);
  }

  /** False when Ratis has closed its log by itself, which it does when something in there is broken. */
  boolean isAlive() {
    return division.getInfo().isAlive();
  }

  /** The last entry that is on this member's disk. */
  long flushedIndex() {
    return division.getRaftLog().getFlushIndex();
  }

  boolean isVoter(long memberId) {
    return configuration().voters().contains(memberId);
  }

  /** Only the replica's loop may call this. */
  void pauseElectionsUnlessVoter() {
    electionPause.tick(division.getRaftConf().getPeer(division.getId(), RaftPeerRole.FOLLOWER) != null);
  }

  void campaign() {
    Campaign.start(division);
  }

  void replace(long leaderId, LongPredicate supportsCandidateInTerm) {
    Campaign.replace(division, MemberIds.of(leaderId), supportsCandidateInTerm);
  }

  Configuration configuration() {
    RaftConfiguration now = division.getRaftConf();
    return new Configuration(
        ids(now.getCurrentPeers()), ids(now.getCurrentPeers(RaftPeerRole.LISTENER)), now.getPreviousPeers().isEmpty());
  }

  /** Changes the configuration. Completes when the new one is in force, and added members have caught up. */
  CompletableFuture<Void> configure(Configuration next) {
    SetConfigurationRequest request = new SetConfigurationRequest(client, division.getId(),
        groupId(), nextCall.getAndIncrement(), SetConfigurationRequest.Arguments.newBuilder()
            .setServersInNewConf(peers(next.voters(), RaftPeerRole.FOLLOWER))
            .setListenersInNewConf(peers(next.learners(), RaftPeerRole.LISTENER))
            .build());
    try {
      parts.appenders().dropFormerMembers();
      return server.setConfigurationAsync(request).thenAccept(RatisNode::requireSuccess);
    } catch (IOException | RuntimeException refused) {
      return CompletableFuture.failedFuture(refused);
    }
  }

  LeaderAppends appends() {
    return appends;
  }

  /** Avoids {@code getGroup}, which throws while a learner is promoted: the joint configuration names it twice. */
  private RaftGroupId groupId() {
    return division.getMemberId().getGroupId();
  }

  /** Completes when the other member leads, fails when it does not in time. */
  CompletableFuture<Void> transferLeadership(long memberId, Duration timeout) {
    TransferLeadershipRequest request = new TransferLeadershipRequest(client, division.getId(),
        groupId(), nextCall.getAndIncrement(), MemberIds.of(memberId), timeout.toMillis());
    return appends.pauseDuring(() -> {
      try {
        return server.transferLeadershipAsync(request).thenAccept(RatisNode::requireSuccess);
      } catch (IOException refused) {
        return CompletableFuture.failedFuture(refused);
      }
    });
  }

  void markDurable(LogPosition position) {
    machine.markDurable(position);
  }

  Histogram syncs() {
    return LogMetrics.syncs(division.getMemberId().toString());
  }

  /**
   * Makes Ratis resume from an installed checkpoint, by repeating the leader's announcement locally. Ratis waits for a
   * second announcement, but the leader sends none if this member's log, with entries of a lost term, overlaps its own.
   * Both would then wait forever.
   */
  synchronized void finishInstall() throws IOException {
    Optional<TermIndex> first = machine.unfinishedInstall();
    if (!closed && first.isPresent() && memberRole() instanceof MemberRole.Following(long term, long leader)) {
      server.installSnapshot(InstallSnapshotRequestProto.newBuilder()
          .setServerRequest(RaftRpcRequestProto.newBuilder()
              .setRequestorId(MemberIds.of(leader).toByteString())
              .setReplyId(division.getId().toByteString())
              .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(groupId())))
          .setLeaderTerm(term)
          .setNotification(NotificationProto.newBuilder().setFirstAvailableTermIndex(first.get().toProto()))
          .build());
    }
  }

  /** Removes the segments that end at or before {@code index}. */
  void purge(long index) {
    CompletableFuture<Long> _ = division.getRaftLog().purge(index);
  }

  @Override
  public void close() throws IOException {
    synchronized (this) {
      closed = true;
    }
    RatisInternals.stopCacheEviction(division.getRaftLog());
    server.close();
  }

  private static void requireSuccess(RaftClientReply reply) {
    if (!reply.isSuccess()) {
      throw new IllegalStateException(reply.getException());
    }
  }

  static UUID group(long clusterId) {
    return new UUID(GROUP_ID_PREFIX, clusterId);
  }

  private static List<RaftPeer> initialPeers(ReplicaSettings settings) {
    return settings.members().stream().map(member -> peer(member.id(), RaftPeerRole.FOLLOWER)).toList();
  }

  private static List<RaftPeer> peers(Set<Long> memberIds, RaftPeerRole role) {
    return memberIds.stream().map(id -> peer(id, role)).toList();
  }

  /** Omits the address, which can change. {@link PeerRpc} routes by member id. */
  static RaftPeer peer(long memberId, RaftPeerRole role) {
    return RaftPeer.newBuilder().setId(MemberIds.of(memberId)).setStartupRole(role).build();
  }

  private static Set<Long> ids(Collection<RaftPeer> peers) {
    return peers.stream().map(peer -> MemberIds.of(peer.getId())).collect(Collectors.toUnmodifiableSet());
  }
}

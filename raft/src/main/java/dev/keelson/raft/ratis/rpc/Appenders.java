package dev.keelson.raft.ratis.rpc;

import dev.keelson.base.time.Time;
import dev.keelson.raft.FaultHandler;
import dev.keelson.raft.read.Heartbeats;
import dev.keelson.raft.traffic.AppendTraffic;
import dev.keelson.raft.wire.Link;
import dev.keelson.store.loop.Loop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.ChecksumException;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the leader's {@link PeerAppender}s, which send entries to one follower each. Thread-safe, unless a method says
 * otherwise.
 *
 * <p>They are also used for heartbeats that confirm leadership, and for heartbeats right after a commit, which inform
 * followers immediately instead of half an election timeout later.
 */
public final class Appenders implements Heartbeats {
  private final AppendTraffic traffic;
  private final Loop loop;
  private final Time time;
  private final FaultHandler faults;
  private final Map<RaftPeerId, PeerAppender> current = new ConcurrentHashMap<>();
  private final LeaderCommits commits;
  private final Consumer<Failpoint> failpoints;
  /** The commit index that the followers' {@link CommitNotices} have seen. */
  private final AtomicLong reviewed = new AtomicLong(-1);
  private final AtomicBoolean listening = new AtomicBoolean();
  private final AtomicReference<RaftServer.@Nullable Division> division = new AtomicReference<>();
  private final AtomicReference<ResponseListener> responseListener = new AtomicReference<>((_, _, _, _) -> {});

  public Appenders(AppendTraffic traffic, Loop loop, Time time, FaultHandler faults, Consumer<Failpoint> failpoints) {
    this.traffic = traffic;
    this.loop = loop;
    this.time = time;
    this.faults = faults;
    this.failpoints = failpoints;
    commits = new LeaderCommits(this::matchIndex, failpoints);
  }

  /** Is notified when a follower has answered a request in the leader's term. */
  @FunctionalInterface
  public interface ResponseListener {
    void responded(long memberId, Object connection, long number, long term);
  }

  public void setResponseListener(ResponseListener to) {
    responseListener.set(to);
  }

  LogAppender add(RaftServer.Division of, LeaderState state, FollowerInfo follower, Link link) {
    division.set(of);
    PeerAppender appender = new PeerAppender(of, state, follower, link, this);
    traffic.addFollower(MemberIds.of(follower.getId()));
    current.put(follower.getId(), appender);
    return appender;
  }

  @Override
  public List<Target> targets() {
    List<Target> beats = new ArrayList<>();
    current.forEach((peer, appender) -> {
      if (appender.isRunning()) {
        beats.add(new AppenderBeat(MemberIds.of(peer), appender, appender.getCallId()));
      }
    });
    return beats;
  }

  @Override
  public boolean isMajority(Set<Long> others) {
    RaftConfiguration configuration = division().getRaftConf();
    Collection<RaftPeer> before = configuration.getPreviousPeers();
    return isMajority(configuration.getCurrentPeers(), others) && (before.isEmpty() || isMajority(before, others));
  }

  @Override
  public long commitIndex() {
    current.values().forEach(appender -> appender.commitNotices().expedite()); // a follower may wait for this index
    return division().getRaftLog().getLastCommittedIndex();
  }

  @Override
  public void reportResponses(boolean on) {
    listening.set(on);
  }

  public void setDivision(RaftServer.Division of) {
    division.set(of);
  }

  /** Makes the loop notify followers of a commit, unless the loop has made that commit itself. */
  public void committed(long index) {
    if (index > reviewed.get() && division().getInfo().isLeader()) {
      loop.post(this::reviewCommit);
    }
  }

  /** Expedites commit notices to a follower that has forwarded proposals. Only the replica's loop may call this. */
  public void forwardedBy(long memberId) {
    PeerAppender appender = current.get(MemberIds.of(memberId));
    if (appender != null) {
      appender.commitNotices().expedite();
    }
  }

  /** Sends a new entry to the followers. Only the replica's loop may call this. */
  void appended(LogEntryProto entry, TermIndex previous) {
    failpoints.accept(Failpoint.AFTER_LEADER_APPEND);
    for (PeerAppender appender : current.values()) {
      appender.appended(entry, previous);
    }
  }

  LeaderCommits commits() {
    return commits;
  }

  CommitNotices commitNotices(Runnable send) {
    return new CommitNotices(loop, time, send);
  }

  /**
   * Stops sending to members that have left the configuration, which must be settled. Ratis omits that if the leader
   * was elected during the change, and then refuses to add such a member again.
   */
  public void dropFormerMembers() {
    RaftConfiguration now = division().getRaftConf();
    current.forEach((peer, appender) -> {
      if (appender.isRunning() && now.getPeer(peer, RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER) == null) {
        appender.getLeaderState().restart(appender); // starts a new one only for a member
      }
    });
  }

  /** Returns the given followers that have responded recently. */
  public Set<Long> responded(Set<Long> of, Duration window) {
    return responding(of, window).map(appender -> MemberIds.of(appender.getFollowerId())).collect(Collectors.toSet());
  }

  /** Returns the match indexes of the given followers that have responded recently. */
  public LongStream matchIndexes(Set<Long> of, Duration window) {
    return responding(of, window).mapToLong(appender -> appender.getFollower().getMatchIndex());
  }

  private Stream<PeerAppender> responding(Set<Long> of, Duration window) {
    return current.values().stream()
        .filter(appender -> of.contains(MemberIds.of(appender.getFollowerId())))
        .filter(appender -> appender.hasResponded(window));
  }

  /** Runs {@code task} on the replica's loop, after its current work. */
  void post(Runnable task) {
    loop.post(task);
  }

  /** Whether that follower refuses entries because it is short of disk space. */
  public boolean isAside(long memberId) {
    PeerAppender appender = current.get(MemberIds.of(memberId));
    return appender != null && appender.isAside();
  }

  /** Returns the lowest index that a reachable follower lacks. */
  public long firstNeededIndex() {
    return current.values().stream()
        .filter(appender -> appender.hasResponded(PeerAppender.HEARTBEAT_TIMEOUT))
        .mapToLong(appender -> appender.getFollower().getMatchIndex() + 1)
        .min().orElse(Long.MAX_VALUE);
  }

  /** Returns the last index that a follower is known to have. */
  public OptionalLong matchIndex(long memberId) {
    PeerAppender appender = current.get(MemberIds.of(memberId));
    return appender != null && appender.isRunning()
        ? OptionalLong.of(appender.getFollower().getMatchIndex())
        : OptionalLong.empty();
  }

  /**
   * Handles a failure to read an entry that a follower needs. If the log is damaged, the follower would wait forever as
   * long as this member leads, so another member must lead. Other failures are temporary, such as a log that has just
   * been purged.
   */
  void onReadFailure(RaftLogIOException failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof ChecksumException) {
        faults.fault("the log is damaged", failure);
        return;
      }
    }
  }

  /** Counts an append sent to a follower. */
  void sent(PeerAppender appender, long number, long bytes) {
    traffic.sent(MemberIds.of(appender.getFollowerId()), number, bytes);
  }

  /** Counts an append received from the leader. */
  void received(long bytes) {
    traffic.received(bytes);
    failpoints.accept(Failpoint.AFTER_FOLLOWER_APPEND);
  }

  void replyReceived(PeerAppender appender, AppendEntriesReplyProto reply) {
    AppendResult result = reply.getResult();
    traffic.responded(
        MemberIds.of(appender.getFollowerId()), reply.getServerReply().getCallId(), result == AppendResult.SUCCESS);
    // Both mean that the follower recognizes this leader in this term.
    if (listening.get() && (result == AppendResult.SUCCESS || result == AppendResult.INCONSISTENCY)) {
      responseListener.get().responded(
          MemberIds.of(appender.getFollowerId()), appender, reply.getServerReply().getCallId(), reply.getTerm());
    }
    if (result == AppendResult.SUCCESS) {
      reviewCommit();
    }
  }

  private void reviewCommit() {
    long committed = division().getRaftLog().getLastCommittedIndex();
    reviewed.set(committed);
    for (PeerAppender appender : current.values()) {
      appender.commitNotices().update(committed, appender.getFollower().getMatchIndex());
    }
  }

  private long matchIndex(RaftPeerId follower, long term) {
    PeerAppender appender = current.get(follower);
    return appender == null ? RaftLog.INVALID_LOG_INDEX : appender.matchIndex(term);
  }

  private boolean isMajority(Collection<RaftPeer> voters, Set<Long> others) {
    RaftPeerId self = division().getId();
    long confirmed = voters.stream()
        .filter(voter -> voter.getId().equals(self) || others.contains(MemberIds.of(voter.getId())))
        .count();
    return confirmed > voters.size() / 2;
  }

  RaftServer.Division division() {
    RaftServer.Division known = division.get();
    if (known == null) {
      throw new IllegalStateException("the Raft server has not started yet");
    }
    return known;
  }

  private record AppenderBeat(long memberId, PeerAppender appender, long mark) implements Target {
    @Override
    public Object connection() {
      return appender;
    }

    @Override
    public void send() {
      appender.sendHeartbeat();
    }
  }
}

package dev.keelson.raft.ratis.rpc;

import dev.keelson.raft.proposal.Limits;
import dev.keelson.raft.wire.Link;
import dev.keelson.raft.wire.Method;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppenderBase;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.apache.ratis.util.ProtoUtils;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the leader's log to one follower: entries as soon as there are any, with several requests in flight (Raft
 * §10.2.1), and heartbeats otherwise.
 *
 * <p>The replica's loop sends new entries and receives all responses. One of Ratis' threads runs {@link #run}, which
 * sends what may block: old entries, offers of a checkpoint, and regular heartbeats. Any thread may send an additional
 * heartbeat. The appender's lock keeps the requests in order.
 */
final class PeerAppender extends LogAppenderBase {
  private static final Logger LOG = LoggerFactory.getLogger(PeerAppender.class);

  /** Entries within this distance of the end of the log are in memory. */
  private static final int ENTRIES_NEW_MAX = 2 * Limits.ENTRIES_IN_FLIGHT_MAX;

  /** The timeout of a heartbeat, after which the connection is replaced. */
  static final Duration HEARTBEAT_TIMEOUT = Duration.ofSeconds(3);

  /** The timeout of an append. It is long, because the follower waits for its disk and for free memory. */
  private static final Duration APPEND_TIMEOUT = Duration.ofSeconds(30);

  /** The delay before retrying a follower that is unreachable or is fetching a checkpoint. */
  private static final long PAUSE_MILLIS = 100;
  /** How old the follower's knowledge of the other members' commit indexes may be, for {@link OldCopyCheck}. */
  private static final long FULL_REQUEST_MILLIS = 1_000;

  private final long term;
  private final Link link;
  private final Appenders appenders;
  private final CheckpointOffer offer;
  private final EntryReader entryReader;
  private final CommitNotices commitNotices;
  private final RaftRpcRequestProto head;

  // The appender's lock guards these three.
  private final OpenRequests open = new OpenRequests();
  private Timestamp lastFullRequest = Timestamp.currentTime();
  private long nextCall = 1;

  /** Ratis' thread sets this while it offers a checkpoint, and during the pause that follows. */
  private volatile boolean offering;

  /** The follower has stepped aside: it gets only heartbeats, until it accepts one. Each response sets this. */
  private volatile boolean aside;

  PeerAppender(RaftServer.Division division, LeaderState state, FollowerInfo follower, Link link, Appenders appenders) {
    super(division, state, follower);
    term = division.getInfo().getCurrentTerm();
    head = RaftRpcRequestProto.newBuilder()
        .setRequestorId(division.getId().toByteString())
        .setReplyId(follower.getId().toByteString())
        .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(division.getMemberId().getGroupId()))
        .build();
    this.link = link;
    this.appenders = appenders;
    offer = new CheckpointOffer(this, link);
    commitNotices = appenders.commitNotices(this::sendCommit);
    entryReader = new EntryReader(getRaftLog(), appenders::onReadFailure);
  }

  @Override
  public synchronized long getCallId() {
    return nextCall;
  }

  @Override
  public Comparator<Long> getCallIdComparator() {
    return (one, other) -> Long.signum(one - other);
  }

  @Override
  public synchronized boolean hasPendingDataRequests() {
    return open.appends() > 0;
  }

  @Override
  public void run() throws InterruptedException, IOException {
    append(true); // informs the follower about the leader
    while (isRunning()) {
      boolean pause = !link.isUsable();
      if (!pause && aside) {
        pause = getHeartbeatWaitTimeMs() <= 0 && !append(true);
      } else if (!pause && shouldSendAppendEntries()) {
        TermIndex first = shouldNotifyToInstallSnapshot();
        if (first != null) {
          offering = true;
          offer.send(first);
        }
        boolean heartbeatOnly = first != null || !canSendEntries();
        pause = (!append(heartbeatOnly) && !heartbeatOnly) || first != null;
      }
      getLeaderState().checkHealth(getFollower());
      await(pause);
      offering = false;
    }
  }

  /** Also offers a checkpoint where Ratis would send an entry that the follower refuses for lack of its predecessor. */
  @Override
  public boolean shouldInstallSnapshot(boolean hasSnapshot) {
    long next = getFollower().getNextIndex();
    return super.shouldInstallSnapshot(hasSnapshot) || (next == 1 && !followsCheckpoint(1) && getPrevious(1) == null);
  }

  /**
   * Whether the entry directly follows the follower's checkpoint, and so can be sent without its predecessor. Until the
   * follower has responded to an offer, Ratis assumes that its checkpoint has index 0.
   */
  private boolean followsCheckpoint(long index) {
    return getFollower().hasAttemptedToInstallSnapshot() && index == getFollower().getSnapshotIndex() + 1;
  }

  /**
   * Sends pending entries. New entries are sent by the replica's loop, which has just appended them or has received the
   * response that allows more: waking this appender's own thread would take two more thread switches. That thread only
   * handles what may block: a follower that is behind, whose entries come from the disk, or one that cannot be reached.
   */
  @Override
  public void notifyLogAppender() {
    if (offering) {
      return; // each offer costs the follower an fsync, so the pause after it must not end early
    }
    boolean entries = !aside && hasAppendEntries();
    if (entries && isNearEnd()) {
      appenders.post(this::sendNew);
    } else if (entries || getHeartbeatWaitTimeMs() <= 0) {
      super.notifyLogAppender();
    } // otherwise it was a commit, which {@link Appenders#committed} handles
  }

  /** Sends a new entry at once if the follower has been sent all earlier ones. Only the replica's loop calls it. */
  void appended(LogEntryProto entry, TermIndex previous) {
    if (entry.getTerm() != term || !isRunning()) {
      return;
    }
    if (!sendNext(entry, previous)) {
      notifyLogAppender();
    }
    commitNotices.appended();
  }

  private synchronized boolean sendNext(LogEntryProto entry, TermIndex previous) {
    if (getFollower().getNextIndex() != entry.getIndex() || !canSendEntries() || !link.isUsable() || !mayBeBrief()) {
      return false;
    }
    AppendEntriesRequestProto request = briefRequest(List.of(entry), previous, nextCall++);
    if (request != null) {
      send(request);
    }
    return request != null;
  }

  /** Returns the last index that the follower has confirmed in that term; -1 if this appender is from another term. */
  long matchIndex(long of) {
    return of == term ? getFollower().getMatchIndex() : RaftLog.INVALID_LOG_INDEX;
  }

  private void sendNew() {
    boolean sent = true;
    try {
      while (sent && isRunning() && hasAppendEntries() && canSendEntries()) {
        sent = isNearEnd() && !awaitsFirstCheckpoint() && link.isUsable() && append(false);
      }
    } catch (RaftLogIOException | RuntimeException unreadable) {
      LOG.debug("{}: failed to send entries from the event loop", this, unreadable);
      sent = false;
    }
    if (!sent) {
      super.notifyLogAppender(); // its thread tries again, or meets the same fault and reports it
    }
  }

  /**
   * A new member must get no entries before its checkpoint. If they went beyond it, Ratis would lose track of the end
   * of the member's log, and close it at the next entry.
   */
  private boolean awaitsFirstCheckpoint() {
    return getLeaderState().isFollowerBootstrapping(getFollower()) && !getFollower().hasAttemptedToInstallSnapshot();
  }

  private boolean isNearEnd() {
    return getRaftLog().getNextIndex() - getFollower().getNextIndex() <= ENTRIES_NEW_MAX;
  }

  /**
   * Whether the follower has responded recently. Thread-safe.
   *
   * <p>An open connection proves little, because the kernel accepts it for a process that is frozen.
   */
  boolean hasResponded(Duration window) {
    return isRunning() && getFollower().getLastRpcResponseTime().elapsedTimeMs() < window.toMillis();
  }

  boolean isAside() {
    return aside && isRunning();
  }

  /** Sends a heartbeat at once. Thread-safe. */
  void sendHeartbeat() {
    if (aside || !isRunning() || !link.isUsable()) {
      return;
    }
    try {
      confirmLeadership();
    } catch (RaftLogIOException | RuntimeException unreadable) {
      LOG.debug("{}: failed to send a heartbeat", this, unreadable); // the log is closing, or its thread reports it
    }
  }

  CommitNotices commitNotices() {
    return commitNotices;
  }

  private synchronized void confirmLeadership() throws RaftLogIOException {
    AppendEntriesRequestProto request = open.canSendHeartbeat() ? nextHeartbeat() : null;
    if (request != null) {
      send(request);
    }
  }

  private void sendCommit() {
    if (!isRunning() || !link.isUsable()) {
      return;
    }
    try {
      AppendEntriesRequestProto request = nextHeartbeat();
      if (request != null) {
        link.sendOneWay(Method.APPEND, RaftMessages.payload(request));
      }
    } catch (RaftLogIOException | RuntimeException unreadable) {
      LOG.debug("{}: failed to send the commit index", this, unreadable); // the log is closing
    }
  }

  /** Builds an additional heartbeat, which can be {@link #briefRequest}, unlike a regular one. */
  private synchronized @Nullable AppendEntriesRequestProto nextHeartbeat() throws RaftLogIOException {
    TermIndex confirmed = mayBeBrief() ? getRaftLog().getTermIndex(getFollower().getMatchIndex()) : null;
    return confirmed == null ? newAppendEntriesRequest(nextCall++, true)
        : briefRequest(List.of(), confirmed, nextCall++);
  }

  /** The caller holds the lock. */
  private boolean mayBeBrief() {
    return open.isResponding() && lastFullRequest.elapsedTimeMs() < FULL_REQUEST_MILLIS
        && !getLeaderState().isFollowerBootstrapping(getFollower());
  }

  /**
   * Builds a request without the commit indexes of all members. Returns null if the term has ended: what was read from
   * the log may then be another leader's.
   */
  private @Nullable AppendEntriesRequestProto briefRequest(List<LogEntryProto> entries, TermIndex previous, long call) {
    AppendEntriesRequestProto request = AppendEntriesRequestProto.newBuilder()
        .setServerRequest(head.toBuilder().setCallId(call))
        .setLeaderTerm(term)
        .setLeaderCommit(Math.min(getRaftLog().getLastCommittedIndex(), previous.getIndex() + entries.size()))
        .setPreviousLog(TermIndexProto.newBuilder().setTerm(previous.getTerm()).setIndex(previous.getIndex()))
        .addAllEntries(entries)
        .build();
    return getServer().getInfo().getCurrentTerm() == term ? request : null;
  }

  /**
   * A heartbeat always contains the commit index. While entries are in flight, Ratis omits the previous entry, and
   * without that the follower ignores the commit index; the last entry that the follower has confirmed works as well.
   * Under load, followers learn of commits one disk write earlier.
   */
  @Override
  public @Nullable AppendEntriesRequestProto newAppendEntriesRequest(long call, boolean heartbeat)
      throws RaftLogIOException {
    if (!heartbeat && getHeartbeatWaitTimeMs() > 0) {
      return nextEntries(call);
    }
    AppendEntriesRequestProto request = super.newAppendEntriesRequest(call, true);
    if (request == null || request.hasPreviousLog()) {
      return request;
    }
    TermIndex confirmed = getRaftLog().getTermIndex(getFollower().getMatchIndex());
    return confirmed == null ? request
        : getLeaderState().newAppendEntriesRequestProto(getFollower(), List.of(), confirmed, call);
  }

  /** Builds a request with as many entries as fit. Returns null if there are none, or they have been purged. */
  private @Nullable AppendEntriesRequestProto nextEntries(long call) throws RaftLogIOException {
    long first = getFollower().getNextIndex();
    TermIndex previous = getPrevious(first);
    if (previous == null && first > 0 && !followsCheckpoint(first)) {
      return null;
    }
    List<LogEntryProto> entries = entryReader.from(first);
    if (entries.isEmpty()) {
      return null;
    }
    return previous != null && mayBeBrief() ? briefRequest(entries, previous, call)
        : getLeaderState().newAppendEntriesRequestProto(getFollower(), entries, previous, call);
  }

  private void await(boolean pause) throws InterruptedException {
    long wait = getHeartbeatWaitTimeMs();
    if (pause) {
      wait = Math.clamp(wait, PAUSE_MILLIS / 2, PAUSE_MILLIS);
    } else if (hasAppendEntries() && canSendEntries()) {
      wait = 0;
    }
    if (wait > 0) {
      getEventAwaitForSignal().await(wait, TimeUnit.MILLISECONDS);
    }
  }

  private synchronized boolean canSendEntries() {
    return !aside && open.canSendEntries();
  }

  private synchronized boolean append(boolean heartbeat) throws RaftLogIOException {
    if (heartbeat && !open.canSendHeartbeat()) {
      return false;
    }
    resetHeartbeatTrigger(); // before the number is taken: a later request triggers another run
    AppendEntriesRequestProto request = newAppendEntriesRequest(nextCall++, heartbeat);
    if (request == null) {
      return false;
    }
    send(request);
    return true;
  }

  /** The caller holds the lock. */
  private void send(AppendEntriesRequestProto request) {
    int count = request.getEntriesCount();
    OpenRequest sent = OpenRequest.of(request);
    open.add(sent);
    if (request.getCommitInfosCount() > 0) {
      lastFullRequest = sent.at();
    }
    commitNotices.markDelivered(Math.min(request.getLeaderCommit(), getFollower().getMatchIndex()));
    if (count > 0) {
      appenders.sent(this, sent.call(), request.getSerializedSize());
      getFollower().increaseNextIndex(request.getEntries(count - 1).getIndex() + 1);
    }
    getFollower().updateLastRpcSendTime(count == 0);
    Duration timeout = count == 0 ? HEARTBEAT_TIMEOUT : APPEND_TIMEOUT;
    CompletableFuture<byte[]> _ = link.callOrDisconnect(Method.APPEND, RaftMessages.payload(request), timeout)
        .whenComplete((bytes, failure) -> {
          aside = AsideGate.isRefusal(failure);
          if (bytes == null) {
            onLost(sent);
          } else {
            onResponse(sent, bytes);
          }
        });
  }

  private void onResponse(OpenRequest sent, byte[] bytes) {
    forget(sent);
    if (!isRunning()) {
      return;
    }
    FollowerInfo follower = getFollower();
    follower.updateLastRespondedAppendEntriesSendTime(sent.at());
    follower.updateLastRpcResponseTime();
    try {
      replyReceived(sent, RaftMessages.parse(AppendEntriesReplyProto.parser(), bytes));
    } catch (InvalidProtocolBufferException | RuntimeException broken) {
      LOG.warn("{}: failed to process a response: {}", this, broken.toString()); // for example, the log has closed
    }
  }

  private void replyReceived(OpenRequest sent, AppendEntriesReplyProto reply) {
    FollowerInfo follower = getFollower();
    switch (reply.getResult()) {
      case SUCCESS -> {
        follower.updateCommitIndex(reply.getFollowerCommit());
        if (!WatcherReport.isUnwatched(reply)) {
          commitNotices.expedite();
        }
        long match = match(reply);
        if (follower.updateMatchIndex(match)) {
          follower.updateNextIndex(match + 1);
          if (getLeaderState().isFollowerBootstrapping(follower) || !appenders.commits().confirmed(term, match)) {
            getLeaderState().onFollowerSuccessAppendEntries(follower);
          }
        }
      }
      case INCONSISTENCY -> rewind(getNextIndexForInconsistency(sent.firstIndex().orElse(-1), reply.getNextIndex()));
      case NOT_LEADER -> {
        LOG.info("{}: the follower is in term {}", this, reply.getTerm());
        if (onFollowerTerm(reply.getTerm())) {
          return;
        }
      }
      case UNRECOGNIZED -> LOG.warn("{}: received a response of a type unknown to this release", this);
    }
    ElectionGate.markCaughtUpIfMember(getServer(), getLeaderState(), follower);
    appenders.replyReceived(this, reply);
    if (hasAppendEntries()) {
      notifyLogAppender();
    }
  }

  /** Returns the match index. For a joining member, which may get no entry to confirm, its commit index counts too. */
  private long match(AppendEntriesReplyProto reply) {
    return getLeaderState().isFollowerBootstrapping(getFollower()) && getFollower().hasAttemptedToInstallSnapshot()
        ? Math.max(reply.getMatchIndex(), reply.getFollowerCommit()) : reply.getMatchIndex();
  }

  private synchronized void forget(OpenRequest sent) {
    open.complete(sent);
  }

  /** Continues at {@code next}, and drops the open requests, which the follower will reject too. */
  private synchronized void rewind(long next) {
    open.forget();
    getFollower().setNextIndex(next);
  }

  /** Resends all unconfirmed entries after the connection broke. */
  private synchronized void onLost(OpenRequest sent) {
    if (open.has(sent)) {
      open.clearAfterDisconnect().ifPresent(index -> getFollower().computeNextIndex(
          next -> Math.max(getFollower().getMatchIndex() + 1, Math.min(next, index))));
    }
  }
}

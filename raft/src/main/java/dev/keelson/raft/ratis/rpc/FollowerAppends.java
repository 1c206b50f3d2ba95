package dev.keelson.raft.ratis.rpc;

import dev.keelson.raft.ratis.internal.RatisInternals;
import dev.keelson.store.loop.Loop;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.com.google.protobuf.UnknownFieldSet;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;

/**
 * The direct path on a follower: handles requests that change nothing but the end of the log and the commit index. They
 * come from the known leader in the current term, and have no entries, or commands that continue the log. Ratis handles
 * all others. Loop-owned, except for the public methods.
 */
public final class FollowerAppends {
  /** Marks a response of a member without watchers. Ratis has no field 100, and earlier releases ignore it. */
  private static final int UNWATCHED_FIELD = 100;
  private static final UnknownFieldSet UNWATCHED = UnknownFieldSet.newBuilder()
      .addField(UNWATCHED_FIELD, UnknownFieldSet.Field.newBuilder().addVarint(1).build())
      .build();

  private final Loop loop;
  private final AtomicReference<BooleanSupplier> watched = new AtomicReference<>(() -> false);
  private final AtomicReference<@Nullable RatisInternals> started = new AtomicReference<>();
  private CompletableFuture<?> replacing = CompletableFuture.completedFuture(null);

  public FollowerAppends(Loop loop) {
    this.loop = loop;
  }

  public void start(RatisInternals ratis) {
    started.set(ratis);
  }

  /** A member with watchers learns of each commit at once ({@link CommitNotices}). */
  public void reportWatchers(BooleanSupplier any) {
    watched.set(any);
  }

  static boolean isUnwatched(AppendEntriesReplyProto reply) {
    return reply.getUnknownFields().hasField(UNWATCHED_FIELD);
  }

  /** While Ratis replaces entries, its flush index counts the old ones. A commit would get ahead of the disk. */
  void pauseUntil(CompletableFuture<?> replaced) {
    replacing = replacing.isDone() ? replaced : CompletableFuture.allOf(replacing, replaced);
  }

  /** The response, once the entries are on disk; null if the request is for Ratis. */
  @Nullable CompletableFuture<AppendEntriesReplyProto> append(AppendEntriesRequestProto request) {
    RatisInternals ratis = started.get();
    if (ratis == null || !replacing.isDone() || !isPlain(request)) {
      return null;
    }
    CompletableFuture<Long> written = null;
    synchronized (ratis.division()) { // Ratis changes the term and votes under this lock
      if (!isFromLeader(ratis, request) || !continues(ratis.log(), request)) {
        return null;
      }
      ratis.resetElectionTimer();
      for (int i = 0; i < request.getEntriesCount(); i++) {
        written = ratis.log().appendEntry(request.getEntries(i));
      }
    }
    commit(ratis, request, request.getPreviousLog().getIndex()); // applied while the disk works
    if (written == null) {
      return CompletableFuture.completedFuture(reply(ratis, request, RaftLog.INVALID_LOG_INDEX));
    }
    CompletableFuture<AppendEntriesReplyProto> answer = new CompletableFuture<>();
    loop.deliver(written, (last, failure) -> { // entries reach the disk in order
      if (last == null) {
        answer.completeExceptionally(failure);
      } else {
        ratis.resetElectionTimer(); // the leader times its next heartbeat from this response
        commit(ratis, request, last);
        answer.complete(reply(ratis, request, last));
      }
    });
    return answer;
  }

  /** Ratis records the commit indexes of the other members, if the request has them. */
  private static boolean isPlain(AppendEntriesRequestProto request) {
    if (request.getCommitInfosCount() > 0 || request.getInitializing() || !request.hasPreviousLog()) {
      return false;
    }
    long index = request.getPreviousLog().getIndex();
    for (int i = 0; i < request.getEntriesCount(); i++) {
      LogEntryProto entry = request.getEntries(i);
      if (!entry.hasStateMachineLogEntry() || entry.getTerm() != request.getLeaderTerm()
          || entry.getIndex() != index + 1 + i) {
        return false;
      }
    }
    return true;
  }

  private static boolean isFromLeader(RatisInternals ratis, AppendEntriesRequestProto request) {
    DivisionInfo self = ratis.division().getInfo();
    RaftPeerId leader = self.getLeaderId();
    return self.getLifeCycleState() == LifeCycle.State.RUNNING && self.isFollower() && ratis.log().isOpened()
        && !ratis.isInstallingCheckpoint() && self.getCurrentTerm() == request.getLeaderTerm()
        && leader != null && leader.toByteString().equals(request.getServerRequest().getRequestorId());
  }

  /** After a checkpoint, the commit index can be beyond the end of the log. */
  private static boolean continues(RaftLog log, AppendEntriesRequestProto request) {
    long index = request.getPreviousLog().getIndex();
    boolean beat = request.getEntriesCount() == 0;
    TermIndex previous = beat ? log.getTermIndex(index) : log.getLastEntryTermIndex();
    return previous != null && previous.getIndex() == index && previous.getTerm() == request.getPreviousLog().getTerm()
        && (beat || index >= log.getLastCommittedIndex());
  }

  /** @param matching up to here, this member's log is known to be the leader's */
  private static void commit(RatisInternals ratis, AppendEntriesRequestProto request, long matching) {
    ratis.commit(Math.min(request.getLeaderCommit(), matching), request.getLeaderTerm(), false);
  }

  private AppendEntriesReplyProto reply(RatisInternals ratis, AppendEntriesRequestProto request, long match) {
    RaftRpcRequestProto head = request.getServerRequest();
    return AppendEntriesReplyProto.newBuilder()
        .setServerReply(RaftRpcReplyProto.newBuilder().setCallId(head.getCallId()).setSuccess(true))
        .setResult(AppendResult.SUCCESS)
        .setTerm(request.getLeaderTerm())
        .setMatchIndex(match)
        .setNextIndex(request.getPreviousLog().getIndex() + request.getEntriesCount() + 1)
        .setFollowerCommit(ratis.log().getLastCommittedIndex())
        .setIsHearbeat(request.getEntriesCount() == 0)
        .setUnknownFields(watched.get().getAsBoolean() ? UnknownFieldSet.getDefaultInstance() : UNWATCHED)
        .build();
  }
}

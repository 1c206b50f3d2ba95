package dev.keelson.raft.ratis.rpc;

import dev.keelson.base.time.Time;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongPredicate;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.LifeCycle;

/**
 * Lets a follower support a candidate as soon as its leader has disconnected. Ratis refuses pre-votes for an election
 * timeout after the last heartbeat. A pre-vote changes no state, and the vote itself stays with Ratis. Thread-safe.
 */
public final class EarlyPreVotes {
  private final LongPredicate hasDisconnected;
  private final Time time;
  private final long supportNanos;
  private volatile Support support;

  /** The last pre-vote that was granted early, while this member was in {@code term}. */
  private record Support(long term, long endNanos) {}

  public EarlyPreVotes(LongPredicate hasDisconnected, Time time, Duration electionTimeout) {
    this.hasDisconnected = hasDisconnected;
    this.time = time;
    this.supportNanos = electionTimeout.toNanos() / 2;
    this.support = new Support(0, time.monotonicNanos());
  }

  /**
   * Whether a candidate has had a pre-vote so recently that an election of this member's own would split the vote.
   * That ends with the term, because the next leader can exit too.
   */
  public boolean supportsCandidate(long term) {
    Support last = support;
    return last.term() == term && last.endNanos() - time.monotonicNanos() > 0;
  }

  /** Returns empty for a request that the usual rules must decide. */
  Optional<RequestVoteReplyProto> grant(RaftServer.Division self, RequestVoteRequestProto request) {
    RaftPeerId candidate = RaftPeerId.valueOf(request.getServerRequest().getRequestorId());
    synchronized (self) { // Ratis changes term, role and leader under this lock
      DivisionInfo info = self.getInfo();
      RaftPeerId leader = info.getLeaderId();
      boolean orphaned = info.getLifeCycleState() == LifeCycle.State.RUNNING && info.isFollower() && leader != null
          && hasDisconnected.test(MemberIds.of(leader));
      if (!request.getPreVote() || !orphaned || self.getRaftConf().getPeer(candidate) == null) {
        return Optional.empty();
      }
      Optional<TermIndex> last = VoteReplies.lastEntryIfCovered(self, request);
      if (last.isPresent()) {
        support = new Support(info.getCurrentTerm(), time.monotonicNanos() + supportNanos);
      }
      return last.map(entry -> VoteReplies.granted(self, request, entry));
    }
  }
}

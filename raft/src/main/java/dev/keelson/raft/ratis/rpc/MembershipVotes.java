package dev.keelson.raft.ratis.rpc;

import dev.keelson.raft.ratis.internal.RatisInternals;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.ProtoUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a member vote although it has not received the candidate's configuration, as Raft requires (Raft §4.1).
 *
 * <p>Ratis refuses to vote until the member's own configuration names both it and the candidate as voters. Only a
 * leader can send that configuration, so a cluster that needs the vote would never elect one. Decision 0007 explains
 * why voting is safe. Thread-safe; Ratis' lock guards the term and the vote.
 */
final class MembershipVotes {
  private static final Logger LOG = LoggerFactory.getLogger(MembershipVotes.class);

  private MembershipVotes() {}

  /** Grants the votes that Ratis would refuse only because of its configuration, and leaves all others to Ratis. */
  static RequestVoteReplyProto respond(RaftServer server, RequestVoteRequestProto request) throws IOException {
    RaftRpcRequestProto head = request.getServerRequest();
    RaftServer.Division self = server.getDivision(ProtoUtils.toRaftGroupId(head.getRaftGroupId()));
    RaftPeerId candidate = RaftPeerId.valueOf(head.getRequestorId());
    synchronized (self) { // Ratis changes term, vote, role and configuration under this lock
      List<RaftPeerId> voters = self.getRaftConf().getCurrentPeers().stream().map(RaftPeer::getId).toList();
      if (voters.contains(self.getId())) {
        RatisInternals.becomeVoter(self); // Ratis would wait for the next append.
      }
      boolean bothVote = voters.contains(self.getId()) && voters.contains(candidate);
      boolean electsItself = voters.equals(List.of(self.getId()));
      Optional<TermIndex> last = VoteReplies.lastEntryIfCovered(self, request);
      if (!bothVote && !electsItself && last.isPresent() && grants(self, candidate, request)) {
        return VoteReplies.granted(self, request, last.get());
      }
    }
    return server.requestVote(request); // It waits for threads that need the lock.
  }

  private static boolean grants(RaftServer.Division self, RaftPeerId candidate, RequestVoteRequestProto request) {
    DivisionInfo info = self.getInfo();
    if (!info.isAlive() || info.isLeader()) {
      return false;
    }
    if (request.getPreVote()) {
      return !hasOtherLeader(self, candidate);
    }
    boolean granted = RatisInternals.vote(self, request.getCandidateTerm(), candidate);
    if (granted) {
      LOG.info("voted for member {} in term {} during a membership change",
          Long.toHexString(MemberIds.of(candidate)), request.getCandidateTerm());
    }
    return granted;
  }

  /** Ratis does not record the time of the last heartbeat while it is starting. */
  private static boolean hasOtherLeader(RaftServer.Division self, RaftPeerId candidate) {
    DivisionInfo info = self.getInfo();
    return info.getLifeCycleState() == LifeCycle.State.RUNNING && !info.isCandidate()
        && !Objects.requireNonNullElse(info.getLeaderId(), candidate).equals(candidate)
        && info.getRoleInfoProto().getFollowerInfo().getLeaderInfo().getLastRpcElapsedTimeMs()
            < self.properties().minRpcTimeoutMs();
  }
}

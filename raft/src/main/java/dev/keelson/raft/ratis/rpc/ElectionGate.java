package dev.keelson.raft.ratis.rpc;

import dev.keelson.raft.ratis.internal.RatisInternals;
import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.ProtoUtils;

/**
 * Decides when a new member starts to take part in elections: as soon as its own configuration gives it a vote.
 *
 * <p>Ratis leaves that to the leader, whose appends say "initializing" until the new member has caught up. But it never
 * ends that state for learners: after their promotion they counted for the majority, but neither voted nor led. And a
 * new leader ends it too early: a learner would start an election without having a vote, and Ratis terminates a member
 * that does. The replica's loop calls both methods.
 */
final class ElectionGate {
  private ElectionGate() {}

  /** Returns the request with the "initializing" flag that fits this member's configuration. */
  static AppendEntriesRequestProto adjust(RaftServer server, AppendEntriesRequestProto request) throws IOException {
    RaftGroupId group = ProtoUtils.toRaftGroupId(request.getServerRequest().getRaftGroupId());
    RaftServer.Division self = server.getDivision(group);
    if (self.getInfo().getLifeCycleState() != LifeCycle.State.STARTING) {
      return request;
    }
    RaftConfiguration known = self.getRaftConf();
    boolean learns = known.getPeer(self.getId(), RaftPeerRole.LISTENER) != null;
    boolean votes = known.getPeer(self.getId(), RaftPeerRole.FOLLOWER) != null;
    boolean initializing = learns || (!votes && request.getInitializing());
    return initializing == request.getInitializing()
        ? request
        : request.toBuilder().setInitializing(initializing).build();
  }

  /**
   * Marks a responding follower as caught up if it is in the leader's configuration. Otherwise Ratis treats a learner
   * as new forever, and stops its appends too when adding another member times out.
   */
  static void markCaughtUpIfMember(RaftServer.Division leader, LeaderState state, FollowerInfo follower) {
    if (state.isFollowerBootstrapping(follower)
        && leader.getRaftConf().getPeer(follower.getId(), RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER) != null) {
      synchronized (leader) { // Ratis holds this lock while it counts the new members
        RatisInternals.markCaughtUp(follower);
      }
    }
  }
}

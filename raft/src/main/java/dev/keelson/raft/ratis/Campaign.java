package dev.keelson.raft.ratis;

import dev.keelson.raft.ratis.internal.RatisInternals;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.apache.ratis.proto.RaftProtos.FollowerInfoProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;

/**
 * Starts an election before Ratis' own timer does. That timer sleeps for a whole random timeout before it checks for a
 * whole timeout of silence, so it notices a dead leader after up to four times the minimum. Ratis' public way to start
 * an election skips the pre-vote, which would let one member that is cut off depose the leader. Thread-safe.
 */
final class Campaign {
  private Campaign() {}

  /** Checks the same conditions as Ratis' timer, with the shortest timeout that it could have drawn. */
  static void start(RaftServer.Division division) {
    startIf(division,
        follower -> follower.getLeaderInfo().getLastRpcElapsedTimeMs() >= division.properties().minRpcTimeoutMs());
  }

  /** Waits for no timeout. A follower that has voted meanwhile has no leader, and so leaves that election alone. */
  static void replace(RaftServer.Division division, RaftPeerId leader, LongPredicate supportsCandidateInTerm) {
    startIf(division, _ -> leader.equals(division.getInfo().getLeaderId())
        && !supportsCandidateInTerm.test(division.getInfo().getCurrentTerm()));
  }

  private static void startIf(RaftServer.Division division, Predicate<FollowerInfoProto> isDue) {
    synchronized (division) { // Ratis holds this lock while it changes its role
      DivisionInfo info = division.getInfo();
      if (info.getLifeCycleState() != LifeCycle.State.RUNNING || !info.isFollower()) {
        return;
      }
      FollowerInfoProto follower = info.getRoleInfoProto().getFollowerInfo();
      if (follower.getOutstandingOp() == 0 && isDue.test(follower)) {
        RatisInternals.startElection(division);
      }
    }
  }
}

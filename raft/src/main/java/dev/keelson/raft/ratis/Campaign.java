package dev.keelson.raft.ratis;

import dev.keelson.raft.ratis.internal.RatisInternals;
import org.apache.ratis.proto.RaftProtos.FollowerInfoProto;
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
    synchronized (division) { // Ratis holds this lock while it changes its role
      DivisionInfo info = division.getInfo();
      if (info.getLifeCycleState() != LifeCycle.State.RUNNING || !info.isFollower()) {
        return;
      }
      FollowerInfoProto follower = info.getRoleInfoProto().getFollowerInfo();
      if (follower.getOutstandingOp() > 0
          || follower.getLeaderInfo().getLastRpcElapsedTimeMs() < division.properties().minRpcTimeoutMs()) {
        return;
      }
      RatisInternals.startElection(division);
    }
  }
}

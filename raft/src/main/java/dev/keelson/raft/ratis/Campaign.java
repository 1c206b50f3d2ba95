package dev.keelson.raft.ratis;

import java.lang.reflect.Method;
import org.apache.ratis.proto.RaftProtos.FollowerInfoProto;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts an election before Ratis' own timer does. That timer sleeps for a whole random timeout before it checks for a
 * whole timeout of silence, so it notices a dead leader after up to four times the minimum. Ratis' public way to start
 * an election skips the pre-vote, which would let one member that is cut off depose the leader.
 */
final class Campaign {
  private static final Logger LOG = LoggerFactory.getLogger(Campaign.class);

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
      try {
        changeToCandidate().invoke(division, false);
      } catch (ReflectiveOperationException | RuntimeException other) {
        LOG.debug("failed to start an election; Ratis' timer will: {}", other.toString());
      }
    }
  }

  /** Its parameter says whether to skip the pre-vote. */
  static Method changeToCandidate() throws ReflectiveOperationException {
    Method change = Class.forName("org.apache.ratis.server.impl.RaftServerImpl")
        .getDeclaredMethod("changeToCandidate", boolean.class);
    change.setAccessible(true);
    return change;
  }
}

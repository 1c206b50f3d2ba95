package dev.keelson.raft.ratis;

import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.LeaderElectionManagementRequest;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;

/**
 * Keeps a member out of elections while it has no vote. When the leader falls silent, Ratis lets such a member start
 * one, and then shuts it down for having no vote. Only the replica's loop calls it.
 */
final class ElectionPause {
  private final RaftServer.Division division;
  private final ClientId client = ClientId.randomId();
  private CompletableFuture<Boolean> paused = CompletableFuture.completedFuture(false);
  private long calls;

  ElectionPause(RaftServer.Division division) {
    this.division = division;
  }

  /** Must be called regularly; a request that has failed is repeated. */
  void tick(boolean votes) {
    if (!paused.isDone() || paused.join() != votes
        || division.getInfo().getLifeCycleState() != LifeCycle.State.RUNNING) {
      return;
    }
    RaftGroupMemberId self = division.getMemberId();
    LeaderElectionManagementRequest request = votes
        ? LeaderElectionManagementRequest.newResume(client, self.getPeerId(), self.getGroupId(), ++calls)
        : LeaderElectionManagementRequest.newPause(client, self.getPeerId(), self.getGroupId(), ++calls);
    paused = division.getRaftServer().leaderElectionManagementAsync(request)
        .handle((reply, failed) -> (failed == null && reply.isSuccess()) ? !votes : votes);
  }
}

package dev.keelson.raft.ratis;

import dev.keelson.raft.membership.Configuration;
import dev.keelson.raft.ratis.TestCluster.Running;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Several voters are removed before the leader has changed its configuration for any. */
final class RemovalTest {
  @TempDir
  private Path directory;

  @Test
  void two_dead_voters_and_a_running_one_leave_a_cluster_of_five() throws Exception {
    try (TestCluster cluster = TestCluster.steady(5, directory)) {
      Running leader = cluster.leader();
      cluster.putOnAll(leader, "before", "1");
      List<Long> followers = cluster.all().stream().map(Running::id).filter(id -> id != leader.id()).toList();
      cluster.stop(followers.get(2));
      cluster.stop(followers.get(3));

      // A member learns of a removal from a committed entry. This one stands for it.
      TestCluster.put(leader, "removal", "1");
      cluster.remove(Set.copyOf(followers.subList(1, 4)));
      var two = new Configuration(Set.of(leader.id(), followers.getFirst()), Set.of(), true);
      Await.until("two voters remain", () -> leader.replica().configuration().equals(two),
          () -> leader.replica().configuration().toString());
      cluster.stop(followers.get(1));
      TestCluster.put(leader, "after", "1");
      cluster.awaitSame(3);
    }
  }
}

package dev.keelson.raft.ratis;

import dev.keelson.raft.ReplicaSettings;
import dev.keelson.raft.ratis.TestCluster.Running;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Learners, and their promotion, while the leader changes. */
final class PromotionTest {
  @TempDir
  private Path directory;

  /** Ratis gives a learner that has restarted another role than one that has just joined. */
  @ParameterizedTest(name = "learner restarted: {0}")
  @ValueSource(booleans = {false, true})
  void a_leader_that_is_deposed_before_the_learner_hears_of_its_promotion_is_elected_again(boolean restarts)
      throws Exception {
    try (TestCluster cluster = TestCluster.hasty(1, directory)) {
      Running first = cluster.leader();
      long learner = cluster.addLearner();
      cluster.putOnAll(first, "before", "1");
      if (restarts) {
        cluster.stop(learner);
        cluster.start(learner, ReplicaSettings.Start.JOINS);
        cluster.leader();
      }

      // Read now, because the election may begin before this thread sees that the leader was deposed.
      long term = first.replica().status().term();
      cluster.network.cutWhile(() -> first.replica().isVoter(learner), learner);
      cluster.promote(learner);
      Await.until("the leader is deposed for want of the new voter", () -> {
        var _ = first.replica().propose(TestCluster.putCommand("during", "1"), Duration.ofMillis(100));
        return first.replica().isVoter(learner) && !first.replica().status().leads();
      }, () -> first.replica().status().toString());
      Await.until("it has started an election", () -> first.replica().status().term() > term,
          () -> first.replica().status().toString());

      cluster.network.heal();
      cluster.putOnAll(cluster.leader(), "after", "1");
    }
  }

  @Test
  void a_leader_that_is_elected_while_the_learner_leaves_completes_the_promotion() throws Exception {
    try (TestCluster cluster = TestCluster.hasty(2, directory)) {
      long learner = cluster.addLearner();
      Await.until("it learns", () -> cluster.all().stream().map(member -> member.replica().configuration())
          .allMatch(known -> known.settled() && known.learners().contains(learner)));
      var founders = cluster.all().subList(0, 2);
      BooleanSupplier joint = () -> founders.stream().anyMatch(member -> !member.replica().configuration().settled());
      cluster.network.cutWhile(joint, founders.getFirst().id());
      cluster.promote(learner);
      Await.until("the leader is deposed during the change",
          () -> joint.getAsBoolean() && founders.stream().noneMatch(member -> member.replica().status().leads()));
      cluster.network.heal();
      Await.until("it votes", () -> cluster.all().stream().allMatch(member -> member.replica().isVoter(learner)));
    }
  }

  /** The leader's log then goes beyond its checkpoint. The race needs a few tries. */
  @RepeatedTest(4)
  @Execution(ExecutionMode.CONCURRENT)
  void a_learner_joins_while_an_entry_is_not_committed() throws Exception {
    try (TestCluster cluster = TestCluster.calm(2, directory)) {
      Running leader = cluster.leader();
      cluster.network.cut(cluster.follower().id());
      var _ = leader.replica().propose(TestCluster.putCommand("during", "1"), TestCluster.PATIENCE);
      Running learner = cluster.member(cluster.addLearner());
      Await.until("a checkpoint came", () -> learner.replica().figures().checkpointsReceived() > 0);
      cluster.network.heal();
      cluster.putOnAll(leader, "after", "1");
    }
  }

  @Test
  void a_learner_outlives_a_silent_leader() throws Exception {
    try (TestCluster cluster = TestCluster.hasty(2, directory)) {
      long learner = cluster.addLearner();
      cluster.putOnAll(cluster.leader(), "before", "1");
      cluster.stop(learner);
      cluster.start(learner, ReplicaSettings.Start.JOINS);
      for (int round = 0; round < 3; round++) {
        Running leader = cluster.leader();
        cluster.network.cut(leader.id());
        Await.until("the leader is deposed", () -> !leader.replica().status().leads());
        cluster.network.heal();
      }
      cluster.promote(learner);
      Await.until("it votes", () -> cluster.member(learner).replica().isVoter(learner));
      cluster.putOnAll(cluster.leader(), "after", "1");
    }
  }
}

package dev.keelson.raft.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.raft.ReplicaSettings;
import dev.keelson.raft.membership.Configuration;
import dev.keelson.raft.ratis.TestCluster.Running;
import dev.keelson.raft.ratis.rpc.Failpoint;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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
      long learner = addLearner(cluster, restarts);

      // Read now, because the election may begin before this thread sees that the leader was deposed.
      long term = first.replica().status().term();
      cluster.network.cutWhile(() -> first.replica().isVoter(learner), learner);
      cluster.promote(learner);
      Await.until("the leader is deposed for want of the new voter", () -> {
        var _ = first.replica().propose(TestCluster.putCommand("during", "1"), Duration.ofMillis(100));
        return first.replica().isVoter(learner) && !first.replica().status().leads();
      }, () -> first.replica().status().toString());
      // Ratis appends a configuration before it adopts it, so the learner may have confirmed it just before the cut.
      // The change is then complete, and the term stays the same because the pre-vote fails.
      Await.until("it has started an election",
          () -> first.replica().status().term() > term || needsVoteOf(first, learner),
          () -> first.replica().status().toString());

      cluster.network.heal();
      cluster.putOnAll(cluster.leader(), "after", "1");
    }
  }

  /** Ratis lets the first member elect itself during the change, which completes it. Then it needs the other's vote. */
  @ParameterizedTest(name = "learner restarted: {0}, has the joint configuration: {1}")
  @CsvSource({"false, false", "true, false", "false, true", "true, true"})
  void a_learner_that_missed_the_end_of_its_promotion_votes(boolean restarts, boolean informed) throws Exception {
    try (TestCluster cluster = TestCluster.hasty(1, directory)) {
      Running first = cluster.leader();
      long learner = addLearner(cluster, restarts);
      Running witness = informed ? cluster.member(learner) : first;
      cluster.network.cutWhile(() -> witness.replica().isVoter(learner), learner);
      cluster.promote(learner);
      Await.until("the first member needs the learner's vote", () -> needsVoteOf(first, learner),
          () -> first.replica().status() + " " + first.replica().configuration());

      cluster.network.heal();
      cluster.putOnAll(cluster.leader(), "after", "1");
    }
  }

  /** Only the new member has the last entry, so only it can lead, and it needs the vote of the member that lags. */
  @Test
  void a_member_that_missed_a_promotion_votes_for_the_new_member() throws Exception {
    long joiner = 0xa4;
    var appends = new AtomicInteger();
    var machines = new TestCluster.Machines() {
      @Override
      public Path directory(long id) {
        return directory.resolve(Long.toHexString(id));
      }

      @Override
      public void reached(long id, Failpoint point) {
        if (id == joiner && point == Failpoint.AFTER_FOLLOWER_APPEND) {
          appends.incrementAndGet();
        }
      }
    };
    try (TestCluster cluster = TestCluster.on(machines, 3, Duration.ofSeconds(3), 100_000)) {
      Running leader = cluster.leader();
      List<Running> followers = cluster.all().stream().filter(member -> member.id() != leader.id()).toList();
      assertEquals(joiner, addLearner(cluster, false));
      cluster.network.cut(followers.getFirst().id());
      cluster.promote(joiner);
      Await.until("the others have the new configuration", () -> Stream.of(followers.getLast(), cluster.member(joiner))
          .allMatch(member -> member.replica().isVoter(joiner) && member.replica().configuration().settled()));
      TestCluster.put(leader, "promoted", "1");

      cluster.network.cut(followers.getFirst().id(), followers.getLast().id());
      int before = appends.get();
      var _ = leader.replica().propose(TestCluster.putCommand("last", "1"), TestCluster.PATIENCE);
      Await.until("the new member has another entry", () -> appends.get() > before);
      cluster.stop(leader.id());
      cluster.network.heal();
      cluster.putOnAll(cluster.leader(), "after", "1");
    }
  }

  private static long addLearner(TestCluster cluster, boolean restarts) throws Exception {
    Running leader = cluster.leader();
    long learner = cluster.addLearner();
    cluster.putOnAll(leader, "before", "1");
    Await.until("it learns", () -> cluster.all().stream().map(member -> member.replica().configuration())
        .allMatch(known -> known.settled() && known.learners().contains(learner)));
    if (restarts) {
      cluster.stop(learner);
      cluster.start(learner, ReplicaSettings.Start.JOINS);
      cluster.leader();
    }
    return learner;
  }

  private static boolean needsVoteOf(Running member, long voter) {
    Configuration known = member.replica().configuration();
    return known.settled() && known.voters().contains(voter) && member.replica().status().leaderId() == 0;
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
      Await.until("a checkpoint came", () -> learner.replica().stats().checkpointsReceived() > 0);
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

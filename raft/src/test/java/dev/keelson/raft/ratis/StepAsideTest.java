package dev.keelson.raft.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.raft.MemberLoss;
import dev.keelson.raft.Participation;
import dev.keelson.raft.ratis.TestCluster.Running;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class StepAsideTest {
  @TempDir
  private Path directory;

  @Test
  void a_leader_without_space_steps_aside_and_catches_up_later() throws Exception {
    try (TestCluster cluster = TestCluster.steady(3, directory)) {
      Running full = cluster.leader();
      Running other = cluster.follower();
      cluster.putOnAll(full, "a", "1");
      Map<Long, Map<Long, MemberLoss>> reports = new ConcurrentHashMap<>();
      cluster.all().forEach(member -> member.replica().onLostMembers(lost -> reports.put(member.id(), lost)));
      full.replica().reportDisk(true, false);
      Await.until("it is reported", () -> reports.containsValue(Map.of(full.id(), MemberLoss.ASIDE)));

      TestCluster.put(other, "b", "2");
      TestCluster.put(other, "c", "3");
      assertEquals(1, full.applier().commands().size());
      assertTrue(full.replica().readBarrier(TestCluster.PATIENCE).isCompletedExceptionally());

      full.replica().reportDisk(false, false);
      cluster.awaitSame(3);
    }
  }

  @Test
  void it_takes_part_while_the_majority_needs_it() throws Exception {
    try (TestCluster cluster = TestCluster.hasty(3, directory)) {
      Running stopped = cluster.leader();
      cluster.putOnAll(stopped, "a", "1");
      Running full = cluster.all().stream().filter(member -> member.id() != stopped.id()).findFirst().orElseThrow();
      full.replica().reportDisk(true, false);
      await(full, Participation.ASIDE);
      TestCluster.put(stopped, "b", "2");

      cluster.stop(stopped.id());
      await(full, Participation.NEEDED);
      TestCluster.put(full, "c", "3");
      cluster.awaitSame(3);

      full.replica().reportDisk(true, true);
      cluster.start(stopped.id());
      await(full, Participation.LEAVING);
      full.replica().reportDisk(true, false);
      await(full, Participation.ASIDE);
    }
  }

  @Test
  void a_witness_hands_leadership_on_and_keeps_replicating() throws Exception {
    try (TestCluster cluster = TestCluster.steady(3, directory)) {
      Running witness = cluster.leader();
      cluster.putOnAll(witness, "a", "1");
      witness.replica().avoidLeadership();
      Await.until("another member leads", () -> cluster.all().stream()
          .anyMatch(member -> member.id() != witness.id() && member.replica().status().leads()));
      TestCluster.put(witness, "b", "2");
      cluster.awaitSame(2);
    }
  }

  private static void await(Running member, Participation wanted) throws Exception {
    Await.until("the member is " + wanted, () -> member.replica().participation() == wanted);
  }
}

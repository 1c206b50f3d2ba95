package dev.keelson.raft.ratis;

import static dev.keelson.raft.ratis.TestCluster.PATIENCE;
import static dev.keelson.raft.ratis.TestCluster.put;
import static dev.keelson.raft.ratis.TestCluster.putCommand;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import dev.keelson.raft.MemberLoss;
import dev.keelson.raft.ReplicationException;
import dev.keelson.raft.ReplicationException.Kind;
import dev.keelson.store.command.Command;
import dev.keelson.store.model.Bytes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Who leads, how leadership moves, and what clients hear when there is none. */
final class LeadershipTest {
  @TempDir
  Path directory;

  @Test
  void leadership_goes_to_the_member_that_was_named() throws Exception {
    try (TestCluster cluster = TestCluster.calm(3, directory)) {
      TestCluster.Running old = cluster.leader();
      long heir = cluster.follower().id();
      old.replica().transferLeadership(heir, PATIENCE).get();
      assertEquals(heir, cluster.leader().id());
      put(old, "k", "v");
      Await.until("both were told", () -> cluster.events.contains(Long.toHexString(old.id()) + " deposed")
          && cluster.events.contains(Long.toHexString(heir) + " elected"));
    }
  }

  @ParameterizedTest(name = "frozen: {0}")
  @ValueSource(booleans = {false, true})
  void writes_go_on_while_a_transfer_waits_for_a_member_that_is_away(boolean frozen) throws Exception {
    try (TestCluster cluster = TestCluster.steady(3, directory)) {
      TestCluster.Running leader = cluster.leader();
      long heir = cluster.follower().id();
      cluster.putOnAll(leader, "k", "v");
      if (frozen) {
        cluster.network.cut(heir);
      } else {
        cluster.stop(heir);
      }
      CompletableFuture<Void> patient = leader.replica().transferLeadership(heir, PATIENCE.multipliedBy(4));
      assertEquals(Kind.TIMED_OUT, kindOf(leader.replica().transferLeadership(heir, Duration.ofMillis(100))));

      put(leader, "k", "w");
      assertFalse(patient.isDone());

      if (frozen) {
        cluster.network.heal();
      } else {
        cluster.start(heir);
      }
      patient.get();
      assertEquals(heir, cluster.leader().id());
    }
  }

  @Test
  void only_the_leader_transfers_and_only_to_a_voter() throws Exception {
    try (TestCluster cluster = TestCluster.calm(3, directory)) {
      TestCluster.Running leader = cluster.leader();
      assertEquals(Kind.NOT_LEADER, kindOf(cluster.follower().replica().transferLeadership(leader.id(), PATIENCE)));
      assertEquals(Kind.BAD_TRANSFEREE, kindOf(leader.replica().transferLeadership(0xbad, PATIENCE)));
    }
  }

  @Test
  void a_leader_that_stops_leaves_a_leader_behind() throws Exception {
    try (TestCluster cluster = TestCluster.hasty(3, directory)) {
      TestCluster.Running old = cluster.leader();
      cluster.putOnAll(old, "k", "v");
      cluster.stop(old.id());
      put(cluster.follower(), "k", "w");
      cluster.awaitSame(2);
      assertEquals(Kind.STOPPED, kindOf(old.replica().readBarrier(PATIENCE)));
    }
  }

  /** The election timeout is longer than the test's patience, and the partition prevents a transfer. */
  @Test
  void a_leader_that_exits_without_a_transfer_is_replaced_before_the_election_timeout() throws Exception {
    try (TestCluster cluster = TestCluster.of(3, directory, PATIENCE.plusSeconds(5), 100_000)) {
      TestCluster.Running old = cluster.leader();
      cluster.putOnAll(old, "k", "v");
      cluster.network.cut(old.id());
      cluster.stop(old.id());
      put(cluster.follower(), "k", "w");
      cluster.awaitSame(2);
    }
  }

  /** The first election's supporters would hold back for half a timeout, which is longer than the test's patience. */
  @Test
  void a_second_leader_that_exits_is_replaced_as_soon_as_the_first() throws Exception {
    try (TestCluster cluster = TestCluster.of(5, directory, PATIENCE.multipliedBy(4), 100_000)) {
      for (String value : List.of("first", "second")) {
        TestCluster.Running old = cluster.leader();
        cluster.putOnAll(old, "k", value);
        cluster.network.cut(old.id());
        cluster.stop(old.id());
      }
      put(cluster.follower(), "k", "third");
      cluster.awaitSame(3);
    }
  }

  @Test
  void the_leader_reports_a_member_that_has_stopped_until_it_is_back() throws Exception {
    try (TestCluster cluster = TestCluster.hasty(3, directory)) {
      long away = cluster.follower().id();
      cluster.stop(away);
      Map<Long, Map<Long, MemberLoss>> reports = new ConcurrentHashMap<>();
      cluster.all().forEach(member -> member.replica().onLostMembers(lost -> reports.put(member.id(), lost)));
      Await.until("it is reported", () -> reports.containsValue(Map.of(away, MemberLoss.DOWN)));
      cluster.start(away);
      Await.until("nobody is reported", () -> reports.values().stream().allMatch(Map::isEmpty));
    }
  }

  @Test
  void without_a_majority_a_write_waits_for_its_deadline_and_is_taken_up_when_one_returns() throws Exception {
    try (TestCluster cluster = TestCluster.steady(3, directory)) {
      TestCluster.Running left = cluster.follower();
      cluster.putOnAll(left, "k", "first");
      // A leader that stops would hand over, and the last member could then lead for a moment after it had no leader.
      cluster.network.cut(left.id());
      List<Long> away = cluster.all().stream().map(TestCluster.Running::id).filter(id -> id != left.id()).toList();
      away.forEach(cluster::stop);
      Await.until("nobody leads", () -> cluster.leaders.getOrDefault(left.id(), 0L) == 0);
      assertEquals(Kind.NO_LEADER, kindOf(left.replica().propose(putCommand("k", "short"), Duration.ofMillis(300))));
      assertEquals(Kind.NO_LEADER, kindOf(left.replica().readBarrier(Duration.ofMillis(300))));
      CompletableFuture<?> patient = left.replica().propose(putCommand("k", "long"), PATIENCE.multipliedBy(3));
      cluster.network.heal();
      cluster.start(away.getFirst());
      patient.get();
      assertEquals(List.of(putCommand("k", "first"), putCommand("k", "long")), left.applier().commands());
    }
  }

  @Test
  void a_command_that_is_too_large_is_refused_and_the_largest_is_not() throws Exception {
    try (TestCluster cluster = TestCluster.calm(3, directory)) {
      TestCluster.Running follower = cluster.follower();
      Command largest = new Command.Put(
          Bytes.utf8("k"), Bytes.wrap(new byte[1_536 * 1_024 - 100]), 0, false, false, false);
      follower.replica().propose(largest, PATIENCE).get();
      Command larger = new Command.Put(
          Bytes.utf8("k"), Bytes.wrap(new byte[1_536 * 1_024 + 100]), 0, false, false, false);
      assertEquals(Kind.TOO_LARGE, kindOf(follower.replica().propose(larger, PATIENCE)));
      cluster.awaitSame(1);
      assertTrue(cluster.faults.isEmpty());
    }
  }

  private static Kind kindOf(CompletableFuture<?> failing) {
    ExecutionException failed = assertThrows(ExecutionException.class, failing::get);
    return failed.getCause() instanceof ReplicationException transientFailure ? transientFailure.kind() : fail(failed);
  }
}

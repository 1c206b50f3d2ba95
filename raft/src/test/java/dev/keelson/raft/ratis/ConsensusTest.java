package dev.keelson.raft.ratis;

import dev.keelson.raft.ReplicaSettings;
import dev.keelson.raft.ratis.rpc.Failpoint;
import dev.keelson.seeds.Seeds;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongPredicate;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Real members are delayed and crashed at each {@link Failpoint} while clients use them, and the history must be
 * linearizable. The seed chooses the delays, the order of the crashes and their victims, but not how threads
 * interleave: {@link dev.keelson.raft.ratis.rpc.DirectPathSimulationTest} does that.
 */
@Execution(ExecutionMode.CONCURRENT)
final class ConsensusTest {
  private static final int OPERATIONS_BETWEEN_FAULTS = 20;

  @Seeds(1)
  void crashes_in_append_commit_and_apply_lose_nothing(long seed, @TempDir Path directory) throws Exception {
    run(seed, directory, scenario -> {
      var points = new ArrayList<>(EnumSet.range(Failpoint.AFTER_LEADER_APPEND, Failpoint.BEFORE_PURGE));
      Collections.shuffle(points, scenario.random);
      for (Failpoint point : points) {
        scenario.arm(point, _ -> true);
        scenario.recover();
      }
      scenario.isolateLeader();
    });
  }

  @Seeds(1)
  void crashes_in_checkpoints_and_configuration_changes_lose_nothing(long seed, @TempDir Path directory)
      throws Exception {
    run(seed, directory, scenario -> {
      scenario.addVoter(Failpoint.AFTER_CHECKPOINT_INSTALL);
      scenario.addVoter(Failpoint.BEFORE_CHECKPOINT_FETCH);
      scenario.isolateLeader();
    });
  }

  @FunctionalInterface
  private interface Faults {
    void inject(Scenario scenario) throws Exception;
  }

  private static void run(long seed, Path directory, Faults faults) throws Exception {
    SplittableRandom random = new SplittableRandom(seed);
    try (CrashingMachines machines = new CrashingMachines(directory, seed);
        TestCluster cluster = TestCluster.on(machines, 3, Duration.ofMillis(500), 10)) {
      Await.until("all have a log", () -> cluster.all().stream().allMatch(at -> at.applier().applied().index() >= 0));
      try (var clients = new RegisterClients(cluster, random,
          member -> machines.isUp(member.id()) && cluster.all().contains(member))) {
        Await.until("all have flushed", () -> cluster.all().stream()
            .allMatch(member -> Files.exists(machines.directory(member.id()).resolve("state/state"))));
        faults.inject(new Scenario(cluster, machines, clients, random, cluster.all().getLast().id()));
        clients.assertLinearizable();
      }
    }
  }

  private record Scenario(TestCluster cluster, CrashingMachines machines, RegisterClients clients,
      SplittableRandom random, long lastFounder) {
    void arm(Failpoint point, LongPredicate members) {
      AtomicInteger passes = new AtomicInteger(point.compareTo(Failpoint.BEFORE_PURGE) <= 0 ? random.nextInt(6) : 0);
      machines.arm(new CrashingMachines.Crash(
          point, id -> members.test(id) && passes.getAndDecrement() <= 0, random.nextInt(3) == 0));
    }

    /** A single victim either returns at once, or after the others have gone on without it. */
    void recover() throws Exception {
      List<Long> victims = machines.awaitCrash(cluster);
      if (random.nextBoolean() && victims.size() == 1) {
        clients.awaitOperations(OPERATIONS_BETWEEN_FAULTS);
      }
      for (long id : victims) {
        cluster.start(id, id > lastFounder ? ReplicaSettings.Start.JOINS : ReplicaSettings.Start.FOUNDS);
      }
      cluster.announceMembers();
      clients.awaitOperations(OPERATIONS_BETWEEN_FAULTS);
    }

    /** The new member crashes during its first checkpoint, and a founder during the promotion. */
    void addVoter(Failpoint inCheckpoint) throws Exception {
      long newest = cluster.all().getLast().id();
      arm(inCheckpoint, id -> id > newest);
      long learner = cluster.addLearner();
      recover();
      arm(Failpoint.AFTER_CONFIGURATION_SAVE, id -> id <= lastFounder);
      cluster.promote(learner);
      recover();
      Await.until("it votes", () -> cluster.all().stream().allMatch(member -> member.replica().isVoter(learner)),
          () -> cluster.all().stream().map(member -> member.id() + ": " + member.replica().isVoter(learner) + " "
              + member.replica().status()).toList().toString());
    }

    /** The old leader's last entries are replaced. */
    void isolateLeader() throws Exception {
      long old = cluster.leader().id();
      cluster.network.cut(old);
      Await.until("another member leads",
          () -> cluster.all().stream().anyMatch(member -> member.id() != old && member.replica().status().leads()));
      clients.awaitOperations(OPERATIONS_BETWEEN_FAULTS);
      cluster.network.heal();
    }
  }
}

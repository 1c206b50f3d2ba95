package dev.keelson.raft.ratis;

import dev.keelson.seeds.Seeds;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.io.TempDir;

/**
 * Clients write and read one register at every member while members are cut off, restarted, and leadership moves about.
 * Whatever they were told must be true. Threads keep their freedom, so a seed
 * repeats the faults, not the interleaving.
 */
final class ChaosTest {
  private static final int FAULTS = 8;
  private static final int OPERATIONS_BETWEEN_FAULTS = 40;
  private static final Duration OPERATION_TIMEOUT = Duration.ofSeconds(3);

  @TempDir
  Path directory;

  @Seeds(2)
  void what_clients_were_told_stays_true_whatever_happens_to_members(long seed) throws Exception {
    SplittableRandom random = new SplittableRandom(seed);
    try (TestCluster cluster = TestCluster.hasty(3, directory, 50)) {
      cluster.leader();
      // Ratis ignores the vote of a member with an empty log, because its disk may have been replaced.
      Await.until("every member has the first entry",
          () -> cluster.all().stream().allMatch(member -> member.replica().status().commitIndex() >= 0));
      try (RegisterClients clients = new RegisterClients(cluster, random, _ -> true)) {
        for (int fault = 0; fault < FAULTS; fault++) {
          disturb(cluster, random);
          clients.awaitOperations(OPERATIONS_BETWEEN_FAULTS);
        }
        cluster.network.heal();
        clients.assertLinearizable();
      }
    }
  }

  private static void disturb(TestCluster cluster, SplittableRandom random) throws Exception {
    cluster.network.heal();
    List<TestCluster.Running> members = cluster.all();
    TestCluster.Running one = members.get(random.nextInt(members.size()));
    long leader = one.replica().status().leaderId();
    switch (random.nextInt(5)) {
      case 0 -> cluster.network.cut(one.id());
      case 1, 2 -> cluster.network.cut(leader);
      case 3 -> {
        cluster.stop(one.id());
        cluster.start(one.id());
      }
      default -> members.forEach(member -> member.replica().transferLeadership(one.id(), OPERATION_TIMEOUT)
          .exceptionally(_ -> null));
    }
  }
}

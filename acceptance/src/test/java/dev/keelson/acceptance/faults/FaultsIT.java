package dev.keelson.acceptance.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.acceptance.cluster.CommitSeed;
import dev.keelson.acceptance.cluster.Program;
import dev.keelson.acceptance.history.Load;
import dev.keelson.acceptance.history.Pace;
import dev.keelson.acceptance.history.Violation;
import dev.keelson.acceptance.history.Violation.Promise;
import dev.keelson.acceptance.machine.Machines;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * No promise of an etcd is broken while members are killed, frozen, cut off, and lose their disks under load.
 *
 * <p>Each commit has its own seed. {@code -Dseed=…} repeats the faults of a run (not the interleaving of its calls).
 */
@Tag("core")
final class FaultsIT {
  @Test
  void every_fault_once_breaks_no_promise() {
    long seed = Long.getLong("seed", CommitSeed.get());
    System.out.println("FaultsIT: replay with -Dseed=" + seed);
    torment(Program.underTest(), seed, Pace.IN_STEP);
    // Without machines the plan had only the faults of processes: that is no pass.
    Machines.assumePossible();
  }

  /**
   * So it is etcd's promises that are asked for. But a leader of an etcd 3.4 whose disk stalled ends leases that were
   * renewed with the next one: https://github.com/etcd-io/etcd/issues/15247.
   */
  @Tag("soak")
  @Test
  void the_real_etcd_keeps_the_same_promises_but_one() {
    assertEquals(List.of(), run(Program.reference(), Long.getLong("seed", 2), Pace.UNLIMITED).stream()
        .filter(violation -> violation.promise() != Promise.LEASES_HOLD).toList());
  }

  /** As installed: only Java's thorough compiler changes the order in which threads see what others have written. */
  @Tag("soak")
  @Test
  void an_hour_of_faults_breaks_no_promise() {
    long seed = Long.getLong("seed", RandomGenerator.getDefault().nextLong());
    long end = System.nanoTime() + Duration.ofMinutes(Integer.getInteger("keelson.nemesis.minutes", 60)).toNanos();
    while (System.nanoTime() < end) {
      torment(Program.underTest().asInstalled(), seed++, Pace.UNLIMITED);
    }
  }

  private static void torment(Program program, long seed, Pace pace) {
    assertEquals(List.of(), run(program, seed, pace), () -> "with -Dseed=" + seed);
  }

  private static List<Violation> run(Program program, long seed, Pace pace) {
    return Nemesis.run(program, seed, Plan.draw(seed, Machines.arePossible()), Load.HONEST, pace);
  }
}

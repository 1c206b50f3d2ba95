package dev.keelson.acceptance.faults;

import dev.keelson.acceptance.machine.Link;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/** Which faults there are, in which order, and what each is like: all drawn from a seed. */
record Plan(List<Step> steps, boolean onMachines) {
  private static final int MEMBERS = 3;
  private static final int QUIET_STEPS = 16;
  private static final Duration STEP_MIN = Duration.ofSeconds(1);
  private static final Duration STEP_MAX = Duration.ofSeconds(5);

  /** Faults that are there at the same time. */
  record Step(List<Fault> faults, Duration lasts) {}

  /** What needs no machine for each member. */
  private static final List<Function<RandomGenerator, Fault>> OF_PROCESSES = List.of(
      random -> new Fault.Kill(ranks(random)),
      random -> new Fault.Freeze(random.nextInt(MEMBERS)),
      _ -> new Fault.Compaction(),
      random -> new Fault.Backup(random.nextInt(MEMBERS)));

  private static final List<Function<RandomGenerator, Fault>> OF_NETWORKS = List.of(
      random -> new Fault.Partition(links(random)),
      random -> new Fault.Partition(links(random)),
      random -> new Fault.Loss(random.nextInt(5, 40)),
      random -> new Fault.SlowLinks(random.nextInt(200, 4_000)));

  private static final List<Function<RandomGenerator, Fault>> OF_DISKS = List.of(
      random -> new Fault.PowerCut(ranks(random)),
      _ -> new Fault.PowerCut(Set.of(0, 1, 2)),
      random -> new Fault.StalledDisk(random.nextInt(MEMBERS)));

  /** Further than any lease lasts or any timer waits. The leader is always among them: it ends leases. */
  private static final List<Function<RandomGenerator, Fault>> OF_CLOCKS = List.of(
      random -> new Fault.ClockJump(leaderAnd(ranks(random)), Duration.ofHours(random.nextInt(1, 1_000))),
      random -> new Fault.ClockJump(leaderAnd(ranks(random)), Duration.ofHours(-random.nextInt(1, 1_000))));

  /** Nothing else may be broken then: they take what the majority has, or wait for an operator. */
  private static final List<Function<RandomGenerator, Fault>> ALONE = List.of(
      random -> new Fault.FullDisk(random.nextInt(MEMBERS)),
      random -> new Fault.BrokenDisk(random.nextInt(MEMBERS)),
      random -> new Fault.ReplacedDisk(random.nextInt(MEMBERS)));

  /** What an operator may change from one start to the next. */
  private static final List<String> FLAGS = List.of("--snapshot-count=100", "--snapshot-count=5000",
      "--max-request-bytes=10000", "--max-request-bytes=8000000", "--max-txn-ops=10", "--heartbeat-interval=50",
      "--election-timeout=2000", "--quota-backend-bytes=300000000", "--auto-compaction-retention=1h");

  /** Nothing happens for so long; and as there are writes after each step, a slow machine takes longer. */
  static Plan quiet(Duration lasts) {
    return new Plan(Collections.nCopies(QUIET_STEPS, new Step(List.of(), lasts.dividedBy(QUIET_STEPS))), false);
  }

  /** Every kind of fault once or twice. */
  static Plan draw(long seed, boolean onMachines) {
    var random = new Random(seed);
    var steps = new ArrayList<Step>();
    var beside = new ArrayList<List<Fault>>();
    OF_PROCESSES.forEach(kind -> beside.add(new ArrayList<>(List.of(kind.apply(random)))));
    if (onMachines) {
      OF_DISKS.forEach(kind -> beside.add(new ArrayList<>(List.of(kind.apply(random)))));
      for (var kind : OF_NETWORKS) {
        if (random.nextBoolean()) {
          beside.add(new ArrayList<>(List.of(kind.apply(random))));
        } else {
          // Networks break while processes do, and a fault hides in the other.
          beside.get(random.nextInt(OF_PROCESSES.size() + OF_DISKS.size())).add(kind.apply(random));
        }
      }
      OF_CLOCKS.forEach(kind -> steps.add(step(random, List.of(kind.apply(random)))));
      ALONE.forEach(kind -> steps.add(step(random, List.of(kind.apply(random)))));
    }
    beside.forEach(faults -> steps.add(step(random, faults)));
    steps.add(step(random, List.of(new Fault.OtherFlags(List.of(FLAGS.get(random.nextInt(FLAGS.size())))))));
    Collections.shuffle(steps, random);
    return new Plan(List.copyOf(steps), onMachines);
  }

  private static Step step(RandomGenerator random, List<Fault> faults) {
    return new Step(faults, Duration.ofMillis(random.nextLong(STEP_MIN.toMillis(), STEP_MAX.toMillis())));
  }

  private static Set<Integer> ranks(RandomGenerator random) {
    var ranks = new LinkedHashSet<Integer>();
    for (int left = random.nextInt(1, MEMBERS + 1); left > 0; left--) {
      ranks.add(random.nextInt(MEMBERS));
    }
    return ranks;
  }

  private static Set<Integer> leaderAnd(Set<Integer> others) {
    var ranks = new LinkedHashSet<>(others);
    ranks.add(0);
    return ranks;
  }

  /** One of the 63 ways to cut some of six links. */
  private static Set<Link> links(RandomGenerator random) {
    int chosen = random.nextInt(1, 1 << (MEMBERS * (MEMBERS - 1)));
    var links = new LinkedHashSet<Link>();
    for (int listener = 0, bit = 0; listener < MEMBERS; listener++) {
      for (int speaker = 0; speaker < MEMBERS; speaker++) {
        if (listener != speaker && ((chosen >> bit++) & 1) == 1) {
          links.add(new Link(listener, speaker));
        }
      }
    }
    return links;
  }
}

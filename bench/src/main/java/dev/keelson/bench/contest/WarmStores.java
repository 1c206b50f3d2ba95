package dev.keelson.bench.contest;

import dev.keelson.bench.load.Workloads;
import dev.keelson.bench.measure.Outcome;
import dev.keelson.bench.measure.Target;
import dev.keelson.bench.measure.Window;
import dev.keelson.bench.measure.Workload;
import dev.keelson.bench.peer.Cluster;
import dev.keelson.bench.peer.Contestant;
import dev.keelson.bench.report.Goal;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Three members of each side that stay up for several measurements, because a warm-up takes minutes. */
public final class WarmStores implements AutoCloseable {
  private static final Map<String, Goal> GOALS = Map.of("warm, put, 1 client", Goal.ratioAtLeast(1.1),
      "warm, put, 100 clients", Goal.ratioAtLeast(2), "warm, put, 1,000 clients", Goal.ratioAtLeast(2.5));

  /** Nothing compacts the revisions of minutes of puts. */
  private static final String QUOTA = "--quota-backend-bytes=" + (8L << 30);

  private static final Duration QUIET_INTERVAL = Duration.ofMillis(250);
  private static final Duration QUIET_MAX = Duration.ofSeconds(4);

  /** Of one core. */
  private static final double QUIET_SHARE = 0.25;

  private final Contest contest;
  private final boolean tls;
  private final Map<Contestant, Cluster> clusters = new HashMap<>();

  public WarmStores(Contest contest, boolean tls) {
    this.contest = contest;
    this.tls = tls;
  }

  /** Started at the first call. */
  public Cluster of(Contestant side) throws IOException, InterruptedException {
    var cluster = clusters.get(side);
    if (cluster == null) {
      cluster = side.hasV2()
          ? contest.start(side, Contest.MEMBERS, tls, QUOTA, "--enable-v2")
          : contest.start(side, Contest.MEMBERS, tls, QUOTA);
      clusters.put(side, cluster);
    }
    return cluster;
  }

  /** Warms both sides up with the workloads, and then measures each workload on both in turn. */
  public void measure(List<Workload> workloads) throws IOException, InterruptedException {
    var plan = contest.plan();
    var warmUp = plan.warmUp().dividedBy(tls ? 2 : 1);
    // Keelson last: after a pause it would have given its memory back.
    for (var side : contest.sides().reversed()) {
      contest.progress("filling and warming up " + side.name());
      Workloads.fill(side.name(), of(side).target());
      new Settling(workloads, contest.time(), contest::progress).run(side.name(), of(side).target(), warmUp);
    }
    var results = new LoadResults(contest);
    var titles = workloads.stream().map(workload -> "warm, " + workload.title() + Contest.suffix(tls)).toList();
    for (int round = 0; round < plan.rounds(tls); round++) {
      for (int i = 0; i < workloads.size(); i++) {
        for (var side : contest.sides(round)) {
          results.add(side, round, titles.get(i), measure(workloads.get(i), of(side).target()));
        }
      }
    }
    results.print("Warmed-up members" + Contest.suffix(tls), """
        Three members, under load for %d to %d s until their JIT compilers are idle, then %d s for each row. Rounds: %d.
        """.formatted(warmUp.toSeconds() / 2, warmUp.toSeconds(), plan.measured().toSeconds(), plan.rounds(tls)),
        GOALS);
  }

  /** First lets both sides finish their background work, such as compactions. */
  public Outcome measure(Workload workload, Target target) throws InterruptedException {
    for (long left = QUIET_MAX.dividedBy(QUIET_INTERVAL); left > 0; left--) {
      long before = cpuNanos();
      contest.time().pause(QUIET_INTERVAL);
      if (cpuNanos() - before < QUIET_SHARE * QUIET_INTERVAL.toNanos()) {
        break;
      }
    }
    var measured = contest.plan().measured();
    return workload.run(target, new Window(measured.dividedBy(4), measured));
  }

  private long cpuNanos() {
    return clusters.values().stream().mapToLong(cluster -> cluster.usage().cpuNanos()).sum();
  }

  @Override
  public void close() throws IOException {
    for (var cluster : clusters.values()) {
      cluster.close();
    }
  }
}

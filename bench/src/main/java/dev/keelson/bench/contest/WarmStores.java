package dev.keelson.bench.contest;

import dev.keelson.bench.load.Dataset;
import dev.keelson.bench.measure.Batch;
import dev.keelson.bench.measure.Outcome;
import dev.keelson.bench.measure.Target;
import dev.keelson.bench.peer.Cluster;
import dev.keelson.bench.peer.Contestant;
import dev.keelson.bench.peer.Memory;
import dev.keelson.bench.peer.Programs;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Keeps three members of each side running across measurements, because a warm-up takes minutes. Only the main thread
 * uses it.
 */
public final class WarmStores implements AutoCloseable {
  private static final Pattern REVISION = Pattern.compile("\"revision\":(\\d+)");

  /** Nothing compacts the revisions during the warm-up. */
  private static final String QUOTA = "--quota-backend-bytes=" + (8L << 30);

  private final Contest contest;
  private final boolean tls;
  private final Map<Contestant, Cluster> clusters = new HashMap<>();

  public WarmStores(Contest contest, boolean tls) {
    this.contest = contest;
    this.tls = tls;
  }

  /** Returns the side's cluster, and starts it on the first call. */
  public Cluster clusterOf(Contestant side) throws IOException, InterruptedException {
    var cluster = clusters.get(side);
    if (cluster == null) {
      cluster = side.hasV2()
          ? contest.start(side, Contest.MEMBERS, tls, QUOTA, "--enable-v2")
          : contest.start(side, Contest.MEMBERS, tls, QUOTA);
      clusters.put(side, cluster);
    }
    return cluster;
  }

  /** Warms both sides up with the batches, and then measures each batch on both in turn. */
  public void compare(List<Batch> batches) throws IOException, InterruptedException {
    var plan = contest.plan();
    int passes = warmUp(batches);
    var results = contest.storeComparison();
    for (int round = 0; round < plan.rounds(); round++) {
      contest.progress("round %d of %d".formatted(round + 1, plan.rounds()));
      for (var side : contest.sides(round)) {
        results.addDetail(side.name(), "revision before the round", Double.parseDouble(compact(clusterOf(side))));
      }
      var peaks = new HashMap<String, Memory>();
      for (var batch : batches) {
        for (var side : contest.sides(round)) {
          results.addLoad(side.name(), batch.load().title(), measure(batch, clusterOf(side).target()));
          peaks.merge(side.name(), Memory.of(clusterOf(side).pids()), Memory::max);
        }
      }
      peaks.forEach((side, peak) -> peak.dividedBy(Contest.MEMBERS).addTo(results, side, "under load"));
    }
    contest.print("Three warmed-up members" + Contest.suffix(tls), """
        Operations per second, after %d passes of all workloads. The history is compacted before each round. Memory is
        that of one member, and the highest at the end of any workload.""".formatted(passes), results);
  }

  /** Returns the number of passes, which is the same for both sides. */
  private int warmUp(List<Batch> batches) throws IOException, InterruptedException {
    for (var side : contest.sides()) {
      Dataset.fill(side.name(), clusterOf(side).target());
    }
    awaitQuiet();
    long began = contest.time().monotonicNanos();
    int passes = 0;
    do {
      passes++;
      for (var batch : batches) {
        for (var side : contest.sides()) {
          var outcome = batch.send(clusterOf(side).target(), contest.plan().scale());
          // The compaction before the first round evens out what a failed put leaves different.
          var result = outcome.errors() > 0
              ? "FAILED: " + outcome.error()
              : "%,.0f/s, %.0f %% of the CPU time in JIT compilers"
                  .formatted(outcome.operationsPerSecond(), outcome.compilersShare() * 100);
          contest.progress("%-18s warm-up %d, %s: %s".formatted(side.name(), passes, batch.load().title(), result));
        }
      }
    } while (contest.time().secondsSince(began) < contest.plan().warmUp().toSeconds());
    return passes;
  }

  /** Discards the history, so that all rounds begin with the same data. Returns the current revision. */
  private String compact(Cluster cluster) throws IOException, InterruptedException {
    var etcdctl = contest.theirs().etcdctl();
    // A put, because a revision cannot be compacted twice.
    var response = Programs.run(cluster.etcdctl(etcdctl, "--command-timeout=1m", "put", "-w", "json", "round", "next"));
    var revision = REVISION.matcher(response);
    if (!revision.find()) {
      throw new IOException("etcdctl put printed no revision: " + response);
    }
    Programs.run(cluster.etcdctl(etcdctl, "--command-timeout=2m", "compaction", "--physical", revision.group(1)));
    return revision.group(1);
  }

  /** Sends the batch once both sides have finished their background work. */
  public Outcome measure(Batch batch, Target target) throws IOException, InterruptedException {
    awaitQuiet();
    return batch.send(target, contest.plan().scale());
  }

  private void awaitQuiet() throws IOException, InterruptedException {
    contest.awaitQuiet(List.copyOf(clusters.values()));
  }

  @Override
  public void close() throws IOException {
    for (var cluster : clusters.values()) {
      cluster.close();
    }
  }
}

package dev.keelson.bench.contest;

import dev.keelson.bench.load.Dataset;
import dev.keelson.bench.measure.Batch;
import dev.keelson.bench.peer.Cluster;
import dev.keelson.bench.peer.Contestant;
import dev.keelson.bench.peer.Memory;
import dev.keelson.bench.report.Comparison;
import java.io.IOException;
import java.util.List;

/** Measures the memory and first requests of members that have been idle since they started. */
public record ColdStores(Contest contest, List<Batch> batches, boolean tls) {
  public void run() throws IOException, InterruptedException {
    var plan = contest.plan();
    var results = contest.storeComparison();
    for (int round = 0; round < plan.rounds(); round++) {
      contest.progress("round %d of %d: starting members, and leaving them idle".formatted(round + 1, plan.rounds()));
      round(contest.sides(round), results);
    }
    contest.print("Three cold members" + Contest.suffix(tls), """
        Each round starts new members and leaves them idle for %d s. Memory is that of one member. They then get 1,000
        keys and the workloads in this order, so each row is warmer than the one before. Workloads are in operations per
        second.""".formatted(plan.idle().toSeconds()), results);
  }

  /**
   * Both sides are idle at the same time, which saves minutes. The first is stopped before the second gets requests.
   */
  private void round(List<Contestant> sides, Comparison results) throws IOException, InterruptedException {
    try (var second = contest.start(sides.getLast(), Contest.MEMBERS, tls)) {
      try (var first = contest.start(sides.getFirst(), Contest.MEMBERS, tls)) {
        contest.awaitQuiet(List.of(first, second));
        contest.time().pause(contest.plan().idle());
        contest.awaitQuiet(List.of(first, second));
        Memory.of(first.pids()).dividedBy(Contest.MEMBERS).addTo(results, sides.getFirst().name(), "idle");
        Memory.of(second.pids()).dividedBy(Contest.MEMBERS).addTo(results, sides.getLast().name(), "idle");
        load(sides.getFirst(), first, results);
      }
      load(sides.getLast(), second, results);
    }
  }

  private void load(Contestant side, Cluster cluster, Comparison results) throws IOException, InterruptedException {
    Dataset.fill(side.name(), cluster.target());
    contest.awaitQuiet(List.of(cluster));
    for (var batch : batches) {
      results.addLoad(side.name(), batch.load().title(), batch.send(cluster.target(), contest.plan().scale()));
    }
  }
}

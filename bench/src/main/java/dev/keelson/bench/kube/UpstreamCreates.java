package dev.keelson.bench.kube;

import dev.keelson.bench.contest.Contest;
import dev.keelson.bench.contest.WarmStores;
import dev.keelson.bench.measure.Batch;
import dev.keelson.bench.measure.Target;
import dev.keelson.bench.peer.KubeApiserver;
import dev.keelson.bench.peer.ServerProgram;
import java.io.IOException;
import java.util.List;

/** Measures creates through Kubernetes' own API server, on the store of each side. */
public record UpstreamCreates(Contest contest, ServerProgram apiserver) {
  private static final int REQUESTS = 3_000;

  private record Side(String name, Target target, ApiLoads loads) {}

  public void run() throws IOException, InterruptedException {
    var results = contest.storeComparison();
    try (var stores = new WarmStores(contest, false);
        var ours = KubeApiserver.start(apiserver, stores.clusterOf(contest.ours()), contest.time());
        var theirs = KubeApiserver.start(apiserver, stores.clusterOf(contest.theirs()), contest.time())) {
      var sides = List.of(new Side(contest.ours().name(), ours.target(), ApiLoads.prepare(ours)),
          new Side(contest.theirs().name(), theirs.target(), ApiLoads.prepare(theirs)));
      warmUp(sides);
      for (int round = 0; round < contest.plan().rounds(); round++) {
        for (var side : round % 2 == 0 ? sides : sides.reversed()) {
          results.addLoad(
              side.name(), "creates", stores.measure(new Batch(side.loads().creates(), REQUESTS), side.target()));
        }
      }
    }
    contest.print("The store under kube-apiserver", """
        50 clients create ConfigMaps of 600 bytes through kube-apiserver, on three warmed-up members. The first row is
        per second, and the CPU time is the members'.""", results);
  }

  private void warmUp(List<Side> sides) throws IOException, InterruptedException {
    long began = contest.time().monotonicNanos();
    do {
      for (var side : sides) {
        var work = "warming up " + side.name() + " under kube-apiserver";
        contest.progress(work);
        var _ = side.loads().createsAndDeletes().send(side.target(), REQUESTS).orFail(work);
      }
    } while (contest.time().secondsSince(began) < contest.plan().warmUp().toSeconds());
  }
}

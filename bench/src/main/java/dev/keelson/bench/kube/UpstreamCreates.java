package dev.keelson.bench.kube;

import dev.keelson.bench.contest.Contest;
import dev.keelson.bench.contest.LoadResults;
import dev.keelson.bench.contest.Settling;
import dev.keelson.bench.contest.WarmStores;
import dev.keelson.bench.peer.Contestant;
import dev.keelson.bench.peer.KubeApiserver;
import dev.keelson.bench.peer.Peer;
import dev.keelson.bench.report.Goal;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Creates through Kubernetes' own API server, on the store of each side. */
public record UpstreamCreates(Contest contest, Peer apiserver) {
  private static final String TITLE = "creates through kube-apiserver";

  /** Warms the stores up with this load for at most {@code warmUp}. */
  public void run(WarmStores stores, Duration warmUp) throws IOException, InterruptedException {
    var results = new LoadResults(contest);
    try (var ours = KubeApiserver.start(apiserver, stores.of(contest.ours()), contest.time());
        var theirs = KubeApiserver.start(apiserver, stores.of(contest.theirs()), contest.time())) {
      var theirLoads = prepare(contest.theirs(), theirs, warmUp);
      var ourLoads = prepare(contest.ours(), ours, warmUp);
      for (int round = 0; round < contest.plan().repeats(); round++) {
        for (var side : contest.sides(round)) {
          results.add(side, round, TITLE, side.equals(contest.ours())
              ? stores.measure(ourLoads.creates(), ours.target())
              : stores.measure(theirLoads.creates(), theirs.target()));
        }
      }
    }
    results.print("The store under kube-apiserver", """
        50 clients create ConfigMaps of 600 bytes through kube-apiserver, on three warmed-up members.
        CPU and RSS are the members'. Rounds: %d.""".formatted(contest.plan().repeats()),
        Map.of(TITLE, Goal.ratioAtLeast(1.2)));
  }

  private ApiLoads prepare(Contestant side, KubeApiserver server, Duration warmUp)
      throws IOException, InterruptedException {
    var loads = ApiLoads.prepare(server);
    contest.progress("warming up " + side.name() + " under kube-apiserver");
    new Settling(List.of(loads.createsAndDeletes()), contest.time(), contest::progress)
        .run(side.name(), server.target(), warmUp);
    return loads;
  }
}

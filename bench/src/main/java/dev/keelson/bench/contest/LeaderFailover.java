package dev.keelson.bench.contest;

import dev.keelson.bench.load.Workloads;
import dev.keelson.bench.load.WriteProbe;
import dev.keelson.bench.measure.Target;
import dev.keelson.bench.measure.Usage;
import dev.keelson.bench.measure.Window;
import dev.keelson.bench.peer.Cluster;
import dev.keelson.bench.report.Goal;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** How long the two other members take no writes after the leader has failed. */
public record LeaderFailover(Contest contest) {
  private static final Goal GOAL = Goal.atMost(1.5);
  private static final String WORST = ", worst";

  /** Lets a restarted member catch up and connect to the others. */
  private static final Window LOAD = new Window(Duration.ZERO, Duration.ofSeconds(2));

  public void run() throws IOException, InterruptedException {
    var figures = contest.ofStores();
    var goals = new HashMap<String, Goal>();
    for (var side : contest.sides()) {
      try (var cluster = contest.start(side, Contest.MEMBERS, false)) {
        for (var outage : Outage.of(contest, side)) {
          var title = "writes after %s of the leader%s, s".formatted(outage.fault().title(), outage.condition());
          goals.putAll(Map.of(title, GOAL, title + WORST, GOAL));
          double worst = 0;
          for (int i = 0; i < contest.plan().repeats(); i++) {
            double seconds = failOver(cluster, outage);
            figures.add(side.name(), title, seconds);
            worst = Math.max(worst, seconds);
          }
          figures.add(side.name(), title + WORST, worst);
        }
      }
    }
    contest.print("Failover of writes", """
        Three members. The two others get a new put every 20 ms, and the first success ends the time. Median and worst
        of %d faults.""".formatted(contest.plan().repeats()), figures, goals);
  }

  private double failOver(Cluster cluster, Outage outage) throws IOException, InterruptedException {
    // Errors do not matter: they are what clients see while a member rejoins.
    Workloads.puts().getFirst().run(cluster.target(), LOAD);
    try (var all = new WriteProbe(cluster.target())) {
      all.secondsUntilWritten();
    }
    contest.time().pause(outage.calm());
    int leader = cluster.leader();
    var others = new ArrayList<>(cluster.target().endpoints());
    others.remove(leader);
    double seconds;
    try (var probe = new WriteProbe(new Target(others, () -> Usage.UNKNOWN, contest.time()))) {
      probe.secondsUntilWritten();
      outage.fault().inflict(List.of(cluster.pids().get(leader)));
      seconds = probe.secondsUntilWritten();
    }
    cluster.restart(leader);
    return seconds;
  }
}

package dev.keelson.bench.contest;

import dev.keelson.bench.load.Workloads;
import dev.keelson.bench.load.WriteProbe;
import dev.keelson.bench.measure.Target;
import dev.keelson.bench.measure.Usage;
import dev.keelson.bench.measure.Window;
import dev.keelson.bench.peer.Cluster;
import dev.keelson.bench.peer.Fault;
import dev.keelson.bench.report.Goal;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** How long the two other members take no writes after the leader has failed. */
public record LeaderFailover(Contest contest) {
  private static final String KILLED = "writes after `kill -9` of the leader, s";
  private static final String FROZEN = "writes after SIGSTOP of the leader, s";
  private static final String WORST = ", worst";

  /** Lets a restarted member catch up and connect to the others. */
  private static final Window LOAD = new Window(Duration.ZERO, Duration.ofSeconds(2));

  public void run() throws IOException, InterruptedException {
    var figures = contest.ofStores();
    for (var side : contest.sides()) {
      try (var cluster = contest.start(side, Contest.MEMBERS, false)) {
        for (var fault : Fault.values()) {
          var title = fault == Fault.KILL ? KILLED : FROZEN;
          double worst = 0;
          for (int i = 0; i < contest.plan().repeats(); i++) {
            double seconds = failOver(cluster, fault);
            figures.add(side.name(), title, seconds);
            worst = Math.max(worst, seconds);
          }
          figures.add(side.name(), title + WORST, worst);
        }
      }
    }
    var goal = Goal.atMost(1.5);
    contest.print("Failover of writes", """
        Three members. The two others get a new put every 20 ms, and the first success ends the time. Median and worst
        of %d faults.""".formatted(contest.plan().repeats()),
        figures, Map.of(KILLED, goal, FROZEN, goal, KILLED + WORST, goal, FROZEN + WORST, goal));
  }

  private double failOver(Cluster cluster, Fault fault) throws IOException, InterruptedException {
    // Errors do not matter: they are what clients see while a member rejoins.
    Workloads.puts().getFirst().run(cluster.target(), LOAD);
    try (var all = new WriteProbe(cluster.target())) {
      all.secondsUntilWritten();
    }
    int leader = cluster.leader();
    var others = new ArrayList<>(cluster.target().endpoints());
    others.remove(leader);
    double seconds;
    try (var probe = new WriteProbe(new Target(others, () -> Usage.UNKNOWN, contest.time()))) {
      probe.secondsUntilWritten();
      fault.inflict(List.of(cluster.pids().get(leader)));
      seconds = probe.secondsUntilWritten();
    }
    cluster.restart(leader);
    return seconds;
  }
}

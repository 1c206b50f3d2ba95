package dev.keelson.bench.contest;

import dev.keelson.bench.load.WriteProbe;
import dev.keelson.bench.measure.Target;
import dev.keelson.bench.measure.Usage;
import dev.keelson.bench.peer.Cluster;
import dev.keelson.bench.peer.Fault;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Measures how long the two remaining members accept no writes after the leader fails. */
public record LeaderFailover(Contest contest) {
  /** Lets a restarted member connect to the other follower. */
  private static final Duration REJOIN_DELAY = Duration.ofSeconds(2);

  public void run() throws IOException, InterruptedException {
    var results = contest.storeComparison();
    try (var ours = contest.start(contest.ours(), Contest.MEMBERS, false);
        var theirs = contest.start(contest.theirs(), Contest.MEMBERS, false)) {
      for (var fault : Fault.values()) {
        for (int round = 0; round < contest.plan().rounds(); round++) {
          for (var side : contest.sides(round)) {
            contest.time().pause(REJOIN_DELAY);
            contest.awaitQuiet(List.of(ours, theirs));
            results.add(side.name(), fault.title(), failOver(side.equals(contest.ours()) ? ours : theirs, fault));
          }
        }
      }
    }
    contest.print("Failover", """
        Seconds from a signal to the leader until one of the two other members accepts a put. Shortly after another
        stall, Keelson waits longer for a stopped leader.""", results);
  }

  private double failOver(Cluster cluster, Fault fault) throws IOException, InterruptedException {
    // A member that completes a put has caught up.
    for (var endpoint : cluster.target().endpoints()) {
      try (var probe = new WriteProbe(new Target(List.of(endpoint), () -> Usage.UNKNOWN, contest.time()))) {
        probe.secondsUntilWritten();
      }
    }
    int leader = cluster.leader();
    var others = new ArrayList<>(cluster.target().endpoints());
    others.remove(leader);
    double seconds;
    try (var probe = new WriteProbe(new Target(others, () -> Usage.UNKNOWN, contest.time()))) {
      probe.secondsUntilWritten();
      fault.inject(List.of(cluster.pids().get(leader)));
      seconds = probe.secondsUntilWritten();
    }
    cluster.restart(leader);
    return seconds;
  }
}

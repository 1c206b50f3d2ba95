package dev.keelson.bench.contest;

import dev.keelson.base.time.Time;
import dev.keelson.bench.peer.Cluster;
import dev.keelson.bench.peer.Contestant;
import dev.keelson.bench.peer.ProcReading;
import dev.keelson.bench.report.Comparison;
import dev.keelson.bench.report.PerformancePage;
import dev.keelson.bench.report.Report;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The settings that all parts of a comparison share. The sides take turns, so that drift affects both. */
public record Contest(Contestant ours, Contestant theirs, Plan plan, Time time, Report report, PerformancePage page) {
  static final int MEMBERS = 3;

  private static final Duration QUIET_INTERVAL = Duration.ofMillis(500);
  private static final Duration QUIET_TIMEOUT = Duration.ofSeconds(90);

  /** A share of one core, well above the heartbeats of six members and well below one busy thread. */
  private static final double QUIET_SHARE = 0.25;

  public List<Contestant> sides() {
    return List.of(ours, theirs);
  }

  /** Reverses the order in every second round, so that a steady drift favours neither side. */
  public List<Contestant> sides(int round) {
    return round % 2 == 0 ? sides() : sides().reversed();
  }

  public Comparison storeComparison() {
    return new Comparison(ours.name(), theirs.name(), report.progress());
  }

  public Comparison controlPlaneComparison() {
    return new Comparison(ours.serverName(), theirs.serverName(), report.progress());
  }

  /** Prints a section, and then throws if one of its rows has failed. */
  public void print(String heading, String method, Comparison results) throws IOException {
    report.table(heading, method, results.table());
    page.add(heading, method, results);
    if (!results.failures().isEmpty()) {
      throw new IOException("requests failed: " + String.join("; ", results.failures()));
    }
  }

  /** Waits until the members and this process have finished their background work: JIT compilation, compactions. */
  void awaitQuiet(List<Cluster> clusters) throws IOException, InterruptedException {
    var pids = new ArrayList<>(List.of(ProcessHandle.current().pid()));
    clusters.forEach(cluster -> pids.addAll(cluster.pids()));
    long began = time.monotonicNanos();
    while (time.secondsSince(began) < QUIET_TIMEOUT.toSeconds()) {
      long before = ProcReading.cpuNanosOf(pids);
      time.pause(QUIET_INTERVAL);
      if (ProcReading.cpuNanosOf(pids) - before < QUIET_SHARE * QUIET_INTERVAL.toNanos() || plan.quick()) {
        return;
      }
    }
    throw new IOException("the members were still busy after " + QUIET_TIMEOUT.toSeconds() + " s without requests");
  }

  public void progress(String line) {
    report.progress().accept(line);
  }

  Cluster start(Contestant side, int size, boolean tls, String... flags) throws IOException, InterruptedException {
    return Cluster.start(side.store(), size, plan.under(), time, Cluster.Arguments.of(tls, flags));
  }

  static String suffix(boolean tls) {
    return tls ? ", TLS" : "";
  }
}

package dev.keelson.bench.contest;

import dev.keelson.bench.measure.Measured;
import dev.keelson.bench.measure.Outcome;
import dev.keelson.bench.peer.Contestant;
import dev.keelson.bench.report.Comparison;
import dev.keelson.bench.report.Goal;
import dev.keelson.bench.report.Row;
import dev.keelson.bench.report.Summary;
import dev.keelson.bench.report.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The outcomes of workloads on both sides, over all rounds. */
public final class LoadResults {
  private final Contest contest;
  private final List<Measured> measured = new ArrayList<>();

  public LoadResults(Contest contest) {
    this.contest = contest;
  }

  public void add(Contestant side, int round, String title, Outcome outcome) {
    measured.add(new Measured(side.name(), round, title, outcome));
    contest.progress("%-18s %-40s %s".formatted(side.name(), title, line(outcome)));
  }

  private static String line(Outcome outcome) {
    return outcome.errors() > 0
        ? "NO RESULT: " + outcome.error()
        : "%,8.0f/s  p50 %7.2f ms  p99 %7.2f ms  CPU %6.1f us/op  RSS %,5.0f MB".formatted(
            outcome.operationsPerSecond(), outcome.p50Micros() / 1e3, outcome.p99Micros() / 1e3,
            outcome.cpuMicrosPerOperation(), outcome.rssBytesMax() / 1e6);
  }

  /** Prints the rates of the workloads that have a target, and then all figures of all workloads. */
  public void print(String heading, String method, Map<String, Goal> goals) {
    var ours = contest.ours().name();
    var theirs = contest.theirs().name();
    var rows = measured.stream().map(Measured::workload).distinct()
        .map(title -> new Row(title, summary(ours, title), summary(theirs, title))).toList();
    var targeted = rows.stream().filter(row -> goals.containsKey(row.title())).toList();
    if (!targeted.isEmpty() && !contest.theirs().isKeelson()) {
      var rates = new Comparison(ours, theirs, _ -> { });
      for (var row : targeted) {
        row.ours().ifPresent(summary -> rates.add(ours, row.title(), summary.operationsPerSecond()));
        row.theirs().ifPresent(summary -> rates.add(theirs, row.title(), summary.operationsPerSecond()));
      }
      contest.print(heading + ": targets", "Operations per second.", rates, goals);
    }
    contest.report().table(heading, method, Table.ofWorkloads(ours, theirs, rows));
  }

  private Optional<Summary> summary(String side, String title) {
    var rounds = measured.stream().filter(one -> one.peer().equals(side) && one.workload().equals(title)).toList();
    return Optional.of(Summary.of(rounds)).filter(summary -> summary.errors() == 0);
  }
}

package dev.keelson.bench.contest;

import dev.keelson.bench.load.Workloads;
import dev.keelson.bench.measure.Window;
import dev.keelson.bench.measure.Workload;
import dev.keelson.bench.report.Goal;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;

/** The first puts of members that have been idle since their start. Each measurement gets new members. */
public record ColdPuts(Contest contest, boolean tls) {
  private static final Map<String, Goal> GOALS =
      Map.of("cold, put, 1 client", Goal.ratioAtLeast(1), "cold, put, 100 clients", Goal.ratioAtLeast(1.2));

  public void run() throws IOException, InterruptedException {
    var plan = contest.plan();
    var window = new Window(Duration.ZERO, plan.measured());
    var results = new LoadResults(contest);
    warmUpGenerator(window);
    for (int round = 0; round < plan.rounds(tls); round++) {
      for (var workload : Workloads.puts()) {
        measure(workload, window, round, results);
      }
    }
    results.print("Cold members" + Contest.suffix(tls), """
        Three new members for each measurement, idle for at least %d s, then %d s of load on open connections.
        Rounds: %d.
        """.formatted(plan.idle().toSeconds(), plan.measured().toSeconds(), plan.rounds(tls)), GOALS);
  }

  /** Both sides are idle at the same time, which saves minutes. The first is gone before the second is measured. */
  private void measure(Workload workload, Window window, int round, LoadResults results)
      throws IOException, InterruptedException {
    var title = "cold, " + workload.title() + Contest.suffix(tls);
    var sides = contest.sides(round);
    try (var second = contest.start(sides.getLast(), Contest.MEMBERS, tls)) {
      try (var first = contest.start(sides.getFirst(), Contest.MEMBERS, tls)) {
        contest.time().pause(contest.plan().idle());
        results.add(sides.getFirst(), round, title, workload.run(first.target(), window));
      }
      results.add(sides.getLast(), round, title, workload.run(second.target(), window));
    }
  }

  /** Otherwise this JVM's compilers would take the cores from whichever side is measured first. */
  private void warmUpGenerator(Window window) throws IOException, InterruptedException {
    contest.progress("warming up the load generator");
    try (var scratch = contest.start(contest.theirs(), 1, tls)) {
      for (var workload : Workloads.puts()) {
        workload.run(scratch.target(), window);
      }
    }
  }
}

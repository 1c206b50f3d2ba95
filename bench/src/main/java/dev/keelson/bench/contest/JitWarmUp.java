package dev.keelson.bench.contest;

import dev.keelson.base.time.Time;
import dev.keelson.bench.measure.Outcome;
import dev.keelson.bench.measure.Target;
import dev.keelson.bench.measure.Window;
import dev.keelson.bench.measure.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/**
 * Warms members up until their JIT compilers are idle, but for at least half of {@link #MAX_DURATION}, because C2 also
 * pauses between thresholds. Programs that are not written in Java get one pass of the workloads.
 */
public final class JitWarmUp {
  /** Compilers count as idle below this share of the members' CPU time. */
  private static final double IDLE_SHARE = 0.02;

  /** The duration of one pass over all workloads, unless each would get less than {@link #MIN_PER_WORKLOAD}. */
  private static final Duration PASS = Duration.ofSeconds(12);

  private static final Duration MIN_PER_WORKLOAD = Duration.ofSeconds(1);

  /** A member that compiles for longer keeps recompiling, and that cost belongs in its results. */
  private static final Duration MAX_DURATION = Duration.ofMinutes(5);

  private final List<Workload> workloads;
  private final Time time;
  private final Consumer<String> progress;

  /** @param progress gets a line after every pass */
  public JitWarmUp(List<Workload> workloads, Time time, Consumer<String> progress) {
    this.workloads = workloads;
    this.time = time;
    this.progress = progress;
  }

  /** Runs every workload at least once. */
  public void run(String peer, Target target) throws InterruptedException {
    var began = time.monotonicNanos();
    var busiest = pass(target);
    long leastNanos = target.usage().get().compilerNanos() > 0 ? MAX_DURATION.toNanos() / 2 : 0;
    while (time.monotonicNanos() - began < (busiest.compilersShare() > IDLE_SHARE ? MAX_DURATION.toNanos()
        : leastNanos)) {
      busiest = pass(target);
      progress.accept("%-18s warming up for %3d s: %,.0f/s, cpu %.1f us/op, %.0f %% of it in JIT compilers"
          .formatted(peer,
          Duration.ofNanos(time.monotonicNanos() - began).toSeconds(), busiest.operationsPerSecond(),
          busiest.cpuMicrosPerOperation(), busiest.compilersShare() * 100));
    }
  }

  /** Runs every workload, and returns the outcome with the largest share of compiler time. */
  private Outcome pass(Target target) throws InterruptedException {
    var each = PASS.dividedBy(workloads.size());
    var window = new Window(Duration.ZERO, each.compareTo(MIN_PER_WORKLOAD) < 0 ? MIN_PER_WORKLOAD : each);
    var outcomes = new ArrayList<Outcome>();
    for (var workload : workloads) {
      outcomes.add(workload.run(target, window));
    }
    return Collections.max(outcomes, Comparator.comparingDouble(Outcome::compilersShare));
  }
}

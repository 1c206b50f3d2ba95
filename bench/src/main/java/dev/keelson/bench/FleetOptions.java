package dev.keelson.bench;

import dev.keelson.base.time.SystemTime;
import dev.keelson.bench.kube.FleetBench;
import dev.keelson.bench.measure.Window;
import dev.keelson.bench.peer.Contestant;
import dev.keelson.bench.report.Comparison;
import dev.keelson.bench.report.Report;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.status.Refusal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The command line of {@code ./dev bench fleet}. {@code sides} are the control planes, measured in turn. */
record FleetOptions(FleetBench bench, List<Contestant> sides, Comparison figures, Report report) {
  private static final int NODES = 1_000;
  private static final int PODS = 10_000;
  private static final int MINUTES = 60;
  /** A multiple of the heartbeat period of a large cluster. */
  private static final int REST_SECONDS = 108;

  /** Returns the benchmark with its default sizes. */
  static FleetBench withDefaults(Path program, Path under) {
    return new FleetBench(program, under, NODES, PODS, idle(REST_SECONDS), Duration.ofMinutes(MINUTES),
        SystemTime.CLOCK, System.err::println);
  }

  private static Window idle(int seconds) {
    return new Window(Duration.ofSeconds(Math.min(seconds, REST_SECONDS)).dividedBy(2), Duration.ofSeconds(seconds));
  }

  static FleetOptions parse(List<String> words, Report report) throws IOException, InterruptedException {
    var arguments = new Arguments(words, "fleet");
    var ours = arguments.ours();
    var baseline = arguments.baseline();
    var side = arguments.value("--side").orElse(baseline.isPresent() ? "both" : "keelson");
    if (!List.of("keelson", "other", "both").contains(side)) {
      throw new IllegalArgumentException("--side must be keelson, other or both, not " + side);
    }
    var sides = new ArrayList<Contestant>(side.equals("other") ? List.of() : List.of(ours));
    if (!side.equals("keelson")) {
      sides.add(baseline.isPresent() ? baseline.get() : kubernetes(arguments));
    }
    var bench = new FleetBench(ours.server().orElseThrow().program(), arguments.data(),
        arguments.number("--nodes", NODES), arguments.takeFlag("--only=idle") ? 0 : arguments.number("--pods", PODS),
        idle(arguments.number("--rest", REST_SECONDS)), Duration.ofMinutes(arguments.number("--minutes", MINUTES)),
        SystemTime.CLOCK, report.progress());
    arguments.requireNoneLeft();
    var other = side.equals("keelson") ? "Kubernetes" : sides.getLast().serverName();
    return new FleetOptions(bench, sides, new Comparison(ours.serverName(), other, report.progress()), report);
  }

  private static Contestant kubernetes(Arguments arguments) throws IOException, InterruptedException {
    var programs = arguments.value("--kubernetes").map(Path::of);
    if (programs.isEmpty()) {
      throw new IllegalArgumentException("--side=other and --side=both need --kubernetes=DIRECTORY or --against");
    }
    return Options.upstream(arguments, programs);
  }

  /** Returns the sides that did not finish. */
  List<String> run() throws InterruptedException {
    var failed = new ArrayList<String>();
    for (var side : sides) {
      try {
        bench.run(side, figures);
      } catch (IOException | UncheckedIOException | Refusal | Unreachable failure) {
        report.progress().accept(side.serverName() + " did not finish: " + failure.getMessage());
        failed.add(side.serverName());
      }
    }
    report.table("A large cluster", bench.method(), figures.table());
    return failed;
  }
}

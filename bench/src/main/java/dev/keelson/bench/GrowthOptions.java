package dev.keelson.bench;

import dev.keelson.base.time.SystemTime;
import dev.keelson.bench.growth.GrowthBench;
import dev.keelson.bench.growth.GrowthBench.Part;
import dev.keelson.bench.growth.GrowthBench.Sizes;
import dev.keelson.bench.growth.Step;
import dev.keelson.bench.peer.Contestant;
import dev.keelson.bench.report.Comparison;
import dev.keelson.bench.report.Report;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The command line of {@code ./dev bench growth}. */
record GrowthOptions(List<Contestant> sides, Path under, Sizes sizes, Set<Part> parts, int rounds) {
  /** The sizes of a discarded first run, which warms up the load generator. */
  private static final Sizes WARM_UP_SIZES = new Sizes(List.of(100_000), List.of(1_000), List.of(2_000), 20);

  static GrowthOptions parse(List<String> words) {
    var arguments = new Arguments(words, "growth");
    boolean quick = arguments.takeFlag("--quick");
    int megabytes = arguments.number("--megabytes", quick ? 200 : 1_000);
    var sizes = quick
        ? new Sizes(List.of(100_000, 1_000_000), List.of(1_000, 5_000), List.of(1_000, 10_000), megabytes)
        : new Sizes(
            List.of(1_000_000, 10_000_000, 30_000_000), List.of(1_000, 20_000), List.of(10_000, 100_000), megabytes);
    var sides = Stream.concat(Stream.of(arguments.ours()), arguments.baseline().stream()).toList();
    var options = new GrowthOptions(
        sides, arguments.data(), sizes, arguments.only(Part.class), arguments.number("--rounds", 1));
    arguments.requireNoneLeft();
    return options;
  }

  void run(Report report) throws IOException, InterruptedException {
    for (var part : EnumSet.copyOf(parts)) {
      if (sides.size() > 1) {
        report.progress().accept("warming up the load generator");
        bench(sides.getLast(), WARM_UP_SIZES, _ -> { }).run(part);
      }
      var all = new ArrayList<Step>();
      var comparison = new Comparison(sides.getFirst().name(), sides.getLast().name(), _ -> { });
      for (int round = 0; round < rounds; round++) {
        for (var side : round % 2 == 0 ? sides : sides.reversed()) {
          var steps = bench(side, sizes, report.progress()).run(part);
          steps.forEach(step -> step.addTo(comparison, side.name()));
          all.addAll(steps);
        }
      }
      report.table("Growth: " + part.name().toLowerCase(Locale.ROOT), "One new member. Lower is better.",
          sides.size() == 1 ? Step.table(all) : comparison.table());
    }
  }

  private GrowthBench bench(Contestant side, Sizes chosen, Consumer<String> progress) {
    return new GrowthBench(side, sides.getFirst().etcdctl(), under, chosen, SystemTime.CLOCK, progress);
  }
}

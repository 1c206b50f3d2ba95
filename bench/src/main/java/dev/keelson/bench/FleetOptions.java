package dev.keelson.bench;

import dev.keelson.base.time.SystemTime;
import dev.keelson.bench.kube.FleetBench;
import java.nio.file.Path;
import java.util.List;

/** The command line of {@code ./dev bench fleet}. */
record FleetOptions(Path program, Path under, int nodes, int pods) {
  static final int NODES = 1_000;
  static final int PODS = 10_000;

  static FleetOptions parse(List<String> words) {
    var arguments = new Arguments(words, "fleet");
    var options = new FleetOptions(arguments.keelson(), arguments.data(), arguments.number("--nodes", NODES),
        arguments.number("--pods", PODS));
    arguments.refuseOthers();
    return options;
  }

  FleetBench bench() {
    return new FleetBench(program, under, nodes, pods, SystemTime.CLOCK, System.err::println);
  }
}

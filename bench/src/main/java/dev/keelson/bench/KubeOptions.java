package dev.keelson.bench;

import dev.keelson.base.time.SystemTime;
import dev.keelson.bench.kube.KubeBench;
import dev.keelson.bench.kube.KubeBench.BenchSettings;
import dev.keelson.bench.kube.KubeBench.Part;
import dev.keelson.bench.measure.Window;
import java.time.Duration;
import java.util.List;

/** The command line of {@code ./dev bench api}. */
record KubeOptions(BenchSettings choice) {
  static KubeOptions parse(List<String> words) {
    var arguments = new Arguments(words, "api");
    var quick = arguments.takeFlag("--quick");
    var program = arguments.keelson();
    var parts = arguments.only(Part.class);
    var under = arguments.data();
    arguments.requireNoneLeft();
    var window = new Window(Duration.ofSeconds(quick ? 2 : 5), Duration.ofSeconds(quick ? 3 : 8));
    return new KubeOptions(new BenchSettings(program, under, window, !quick, parts));
  }

  KubeBench bench() {
    return new KubeBench(choice, SystemTime.CLOCK, System.err::println);
  }
}

package dev.keelson.bench;

import dev.keelson.base.time.SystemTime;
import dev.keelson.bench.kube.KubeBench;
import dev.keelson.bench.kube.KubeBench.Choice;
import dev.keelson.bench.kube.KubeBench.Part;
import dev.keelson.bench.measure.Window;
import java.time.Duration;
import java.util.List;

/** The command line of {@code ./dev bench api}. */
record KubeOptions(Choice choice) {
  static KubeOptions parse(List<String> words) {
    var arguments = new Arguments(words, "api");
    var quick = arguments.has("--quick");
    var program = arguments.keelson();
    var parts = arguments.only(Part.class);
    var under = arguments.data();
    arguments.refuseOthers();
    var window = new Window(Duration.ofSeconds(quick ? 2 : 5), Duration.ofSeconds(quick ? 3 : 8));
    return new KubeOptions(new Choice(program, under, window, !quick, parts));
  }

  KubeBench bench() {
    return new KubeBench(choice, SystemTime.CLOCK, System.err::println);
  }
}

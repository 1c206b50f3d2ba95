package dev.keelson.bench;

import dev.keelson.base.time.SystemTime;
import dev.keelson.bench.load.Workloads;
import dev.keelson.bench.measure.Batch;
import dev.keelson.bench.measure.Window;
import dev.keelson.bench.measure.Workload;
import dev.keelson.bench.peer.ServerProgram;
import dev.keelson.bench.profile.ProfileBench;
import dev.keelson.bench.report.Table;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The command line of {@code ./dev bench profile}. */
record ProfileOptions(
    Path program, Path benchmark, Path under, String workload, Optional<Path> apiserver, Duration measured) {
  // The workloads that go through an API server: ours, and Kubernetes' own.
  private static final String CREATES = "creates";
  private static final String PODS = "pods";
  private static final String UPSTREAM = "upstream";

  static ProfileOptions parse(List<String> words) {
    var arguments = new Arguments(words, "profile");
    var workload = arguments.value("--only").orElse("put-1000");
    var program = List.of(CREATES, PODS).contains(workload)
        ? arguments.keelson()
        : Path.of(arguments.value("--keelson").orElse("dist/target/keelson/bin/etcd"));
    var apiserver = arguments.value("--kube-apiserver").map(Path::of);
    if (apiserver.isPresent() != workload.equals(UPSTREAM)) {
      throw new IllegalArgumentException("--only=upstream and --kube-apiserver=PROGRAM must be specified together");
    }
    var options = new ProfileOptions(program, arguments.benchmark(), arguments.data(), workload, apiserver,
        Duration.ofSeconds(arguments.number("--seconds", 15)));
    arguments.requireNoneLeft();
    return options;
  }

  List<Table> run() throws IOException, InterruptedException {
    var bench = new ProfileBench(new ServerProgram("keelson", program), new Window(Duration.ZERO, measured), under,
        SystemTime.CLOCK, System.err::println);
    if (workload.equals(CREATES)) {
      return bench.profileApiCreates();
    }
    if (workload.equals(PODS)) {
      return bench.profileRollout(FleetOptions.withDefaults(program, under));
    }
    if (apiserver.isPresent()) {
      return bench.profileUpstream(new ServerProgram("kube-apiserver", apiserver.get()));
    }
    var all = Workloads.all(benchmark).stream().map(Batch::load).toList();
    return bench.profileStore(all.stream().filter(each -> each.name().equals(workload)).findFirst()
        .orElseThrow(() -> new IllegalArgumentException("--only: unknown name " + workload + "; choose from "
            + all.stream().map(Workload::name).collect(Collectors.joining(", ")) + ", "
            + String.join(", ", CREATES, PODS, UPSTREAM))));
  }
}

package dev.keelson.bench;

import dev.keelson.bench.contest.Crowded;
import dev.keelson.bench.contest.FreshStart;
import dev.keelson.bench.contest.Idle;
import dev.keelson.bench.contest.Plan;
import dev.keelson.bench.contest.Scenario;
import dev.keelson.bench.load.Workloads;
import dev.keelson.bench.measure.Window;
import dev.keelson.bench.measure.Workload;
import dev.keelson.bench.peer.Peer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** The command line of {@code ./dev bench}. */
record Options(Plan plan, Optional<Path> json, Optional<Path> markdown) {
  static final String USAGE =
      """
      Usage: bench [--quick] [--only=NAME,...] [--rounds=N] [--seconds=N] [--keelson=PROGRAM] [--etcd=PROGRAM]
                   [--data=DIRECTORY] [--json=FILE] [--markdown=FILE]

             bench api [--quick] [--only=idle,creates,gets,list,watch,three,definitions,history,fairness,upstream]
                       [--keelson=PROGRAM] [--kube-apiserver=PROGRAM]
             bench growth [--quick] [--only=keys,watchers,objects] [--keelson=PROGRAM]
             bench profile [--only=NAME] [--seconds=N] [--keelson=PROGRAM] [--kube-apiserver=PROGRAM]
             bench fleet [--nodes=N] [--pods=N] [--keelson=PROGRAM]
             bench proxy [--services=N]

      Without a command, runs the same workloads on three Keelson members and then on three etcd members, and prints
      the ratios.

      Commands:
        api          Load the Kubernetes API and print the results next to their targets. With --kube-apiserver, also
                     measure that server on Keelson's store and on etcd.
        growth       Measure time and memory with growing numbers of keys, watchers and objects.
        profile      Show where warmed-up members spend CPU time under the workload that --only names: a store
                     workload (default: put-1000), creates (Kubernetes API), pods (the rollout of fleet), or upstream
                     (the store under kube-apiserver).
        fleet        Roll out Deployments on hollow nodes (default: 1,000 nodes and 10,000 pods).
        proxy        Measure Service updates on one node, compared with full rewrites as kube-proxy does them
                     (default: 10,000 Services).

      Options:
        --quick      Run one short round after 30 s of warm-up; takes about two minutes. By default, members are
                     measured in their first 30 s, and again when the JIT compilers are idle.
        --rounds     Number of rounds (default: 2, or 1 with --quick).
        --seconds    Duration of each measurement (default: 5, or 3 with --quick; 15 for profile).
        --keelson, --etcd, --kube-apiserver
                     Paths of the programs to measure.
        --data       Directory in which the members' data directories are created.
        --json, --markdown
                     Also write the results to this file.
        --only       Workloads to run (default: all). Without a command, choose from:
                     %s
      """;

  static Options parse(List<String> words) {
    var arguments = new Arguments(words);
    var quick = arguments.has("--quick");
    var ours = arguments.value("--keelson").orElse("dist/target/keelson/bin/etcd");
    var theirs = arguments.etcd();
    var rounds = arguments.number("--rounds", quick ? 1 : 2);
    var seconds = arguments.number("--seconds", quick ? 3 : 5);
    var only = arguments.value("--only");
    var under = arguments.data();
    var json = arguments.value("--json").map(Path::of);
    var markdown = arguments.value("--markdown").map(Path::of);
    arguments.refuseOthers();
    var wanted = only.map(Options::names);
    var plan = new Plan(
        List.of(new Peer("keelson", Path.of(ours)), new Peer("etcd", theirs)),
        rounds,
        select(Workloads.all(), Workload::name, wanted),
        new Window(Duration.ofSeconds(quick ? 2 : 3), Duration.ofSeconds(seconds)),
        !quick,
        select(scenarios(quick), Scenario::name, wanted),
        under);
    return new Options(plan, json, markdown);
  }

  private static List<Scenario> scenarios(boolean quick) {
    return List.of(
        new FreshStart("start"),
        new Idle("idle", Duration.ofSeconds(quick ? 3 : 8), Duration.ofSeconds(quick ? 5 : 20)),
        new Crowded("crowded", quick ? 100_000 : 1_000_000));
  }

  private static Set<String> names(String list) {
    var names = new HashSet<>(Arrays.asList(list.split(",", -1)));
    var known = known();
    names.stream().filter(n -> !known.contains(n)).findFirst().ifPresent(unknown -> {
      throw new IllegalArgumentException(
          "--only: unknown name " + unknown + "; choose from " + String.join(", ", known));
    });
    return names;
  }

  static List<String> known() {
    return Stream.concat(Workloads.all().stream().map(Workload::name), scenarios(false).stream().map(Scenario::name))
        .toList();
  }

  private static <T> List<T> select(List<T> all, Function<T, String> name, Optional<Set<String>> wanted) {
    return all.stream().filter(one -> wanted.map(w -> w.contains(name.apply(one))).orElse(true)).toList();
  }
}

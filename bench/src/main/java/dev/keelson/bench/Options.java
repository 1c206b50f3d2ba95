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

             bench api [--quick] [--only=idle,creates,gets,list,watch,three,definitions,upstream]
                       [--keelson=PROGRAM] [--kube-apiserver=PROGRAM]
             bench growth [--quick] [--only=keys,watchers,objects] [--keelson=PROGRAM]
             bench profile [--only=NAME] [--seconds=N] [--keelson=PROGRAM] [--kube-apiserver=PROGRAM]
             bench fleet [--nodes=N] [--pods=N] [--keelson=PROGRAM]
             bench proxy [--services=N]

      Runs the same load on three members of Keelson and on three of etcd, in turn, and prints the ratios.

        api          loads the Kubernetes API and prints its figures beside what they should be; with --kube-apiserver
                     also those of Kubernetes' own server, on our store and on etcd
        growth       time and memory with more and more keys, watchers and objects
        profile      where settled members spend their processor time under one load: put-1000, another one of --only,
                     creates, of the Kubernetes API; pods, the roll-out of fleet; or upstream, the store under a real
                     kube-apiserver
        fleet        deployments roll out on hollow nodes
        proxy        services change on one node, beside whole rewrites as kube-proxy makes them

        --quick      one short round of each, on members half a minute old: about two minutes. Otherwise members are
                     measured in their first half minute, and again when Java's compilers have become idle
        --only       of %s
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
      throw new IllegalArgumentException("--only: there is no " + unknown + ", only " + String.join(", ", known));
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

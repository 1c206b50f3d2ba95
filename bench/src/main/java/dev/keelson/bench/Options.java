package dev.keelson.bench;

import dev.keelson.bench.contest.Contest;
import dev.keelson.bench.contest.Plan;
import dev.keelson.bench.contest.SingleMember;
import dev.keelson.bench.kube.Rollouts;
import dev.keelson.bench.load.Workloads;
import dev.keelson.bench.measure.SystemTime;
import dev.keelson.bench.measure.Window;
import dev.keelson.bench.measure.Workload;
import dev.keelson.bench.peer.Contestant;
import dev.keelson.bench.peer.Peer;
import dev.keelson.bench.report.Report;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The command line of {@code ./dev bench}. */
final class Options {
  static final String USAGE =
      """
      Usage: bench [--quick] [--only=NAME,...] [--tls=no|yes|both] [--against=COMMIT|PRODUCT] [OPTION ...]

             bench api [--quick] [--only=idle,creates,gets,list,watch,three,definitions,history,fairness]
             bench growth [--quick] [--only=keys,watchers,objects,large] [--against=COMMIT|PRODUCT] [--rounds=N]
                          [--megabytes=N]
             bench profile [--only=NAME] [--seconds=N] [--kube-apiserver=PROGRAM]
             bench fleet [--nodes=N] [--pods=N]
             bench proxy [--services=N]

      Without a command, measures Keelson and the newest etcd and Kubernetes in turn, which takes about 45 minutes.
      Tables go to standard output as Markdown, and progress to standard error. --only selects among these parts:
        cold         The first puts of three members that have been idle since their start.
        idle         Memory, CPU and disk writes of idle members.
        pods         One control plane: rollouts on hollow nodes, and memory, CPU and disk writes at rest.
        failover     Time without writes after the leader is killed or frozen.
        takeover     Time without controllers and scheduler after one of three servers is killed or frozen.
        etcdctl      Time until the first request and the first output of a command.
        single       One member: its first start, and a million keys.
        apiserver    Creates through kube-apiserver on each store.
        warm         All workloads on three warmed-up members. Single ones are selected by name:
                     %s

      Commands:
        api          Load the Kubernetes API.
        growth       Measure time and memory with growing numbers of keys, watchers and objects, and with large
                     values (default: 1,000 MB).
        profile      Show where warmed-up members spend CPU time under the workload that --only names: a store
                     workload (default: put-1000), creates (Kubernetes API), pods (the rollout of fleet), or upstream
                     (the store under kube-apiserver).
        fleet        Roll out Deployments on hollow nodes (default: 1,000 nodes and 10,000 pods).
        proxy        Measure Service updates on one node, compared with full rewrites as kube-proxy does them
                     (default: 10,000 Services).

      Options:
        --quick      Take about six minutes: one short round, small sizes, hardly any warm-up, no TLS, no takeover.
        --against    Compare with another Keelson: a commit, which is built into the user's cache, or the directory
                     of a built product.
        --tls        Whether clients and members connect with TLS (default: both).
        --rounds     How often the sides take turns under load (default: 2, and half as often with TLS).
        --seconds    Duration of each measurement under load (default: 4; 15 for profile).
        --idle       Seconds for which cold members are idle before the first put (default: 25).
        --warm-up    Longest warm-up in seconds (default: 240, and half of it with TLS).
        --rest       Seconds of each measurement at rest, which begins after half that time (default: 40).
        --nodes, --pods
                     Number of hollow nodes, and of pods in each of three rollouts (default: 300 and 3,000).
        --keelson    Path of the program keelson (default: the built one).
        --etcd, --etcdctl
                     Paths of etcd (default: the newest of Debian unstable, conda-forge and this machine) and of
                     etcdctl (default: beside etcd).
        --kubernetes Directory of kube-apiserver, kube-controller-manager and kube-scheduler (default: conda-forge's).
        --data       Directory in which the members' data directories are created.
      """.formatted(String.join(", ", workloads()));

  private Options() {}

  static Suite parse(List<String> words, Report report) throws IOException, InterruptedException {
    var arguments = new Arguments(words);
    boolean quick = arguments.has("--quick");
    var chosen = arguments.value("--only").map(Options::names).orElse(
        Suite.PARTS.stream().filter(part -> !quick || !part.equals("takeover")).collect(Collectors.toSet()));
    var tlsModes = tlsModes(arguments.value("--tls").orElse(quick ? "no" : "both"));
    var plan = plan(arguments, quick);
    int nodes = arguments.number("--nodes", quick ? 30 : 300);
    int pods = arguments.number("--pods", quick ? 200 : 3_000);
    var kubernetes = arguments.value("--kubernetes").map(Path::of);
    var ours = arguments.ours();
    var baseline = arguments.baseline();
    var theirs = baseline.isPresent() ? baseline.get() : upstream(arguments, kubernetes);
    arguments.refuseOthers();
    var contest = new Contest(ours, theirs, plan, new SystemTime(), report);
    var apiserver = kubernetes.map(programs -> new Peer("Kubernetes", programs.resolve("kube-apiserver")));
    return new Suite(contest, chosen, tlsModes, apiserver, new SingleMember(contest, quick ? 100_000 : 1_000_000),
        new Rollouts(contest, nodes, pods));
  }

  private static Contestant upstream(Arguments arguments, Optional<Path> kubernetes)
      throws IOException, InterruptedException {
    var etcd = Path.of(arguments.value("--etcd").orElse("/usr/bin/etcd"));
    var etcdctl = arguments.value("--etcdctl").map(Path::of).orElse(etcd.resolveSibling("etcdctl"));
    return Contestant.upstream(etcd, etcdctl, kubernetes);
  }

  private static Plan plan(Arguments arguments, boolean quick) {
    var rest = Duration.ofSeconds(arguments.number("--rest", quick ? 4 : 40));
    return new Plan(
        arguments.number("--rounds", quick ? 1 : 2),
        Duration.ofSeconds(arguments.number("--seconds", quick ? 1 : 4)),
        Duration.ofSeconds(arguments.number("--idle", quick ? 2 : 25)),
        Duration.ofSeconds(arguments.number("--warm-up", quick ? 8 : 240)),
        new Window(rest.dividedBy(2), rest),
        quick ? 1 : 5,
        arguments.data());
  }

  private static List<Boolean> tlsModes(String choice) {
    return switch (choice) {
      case "no" -> List.of(false);
      case "yes" -> List.of(true);
      case "both" -> List.of(false, true);
      default -> throw new IllegalArgumentException("--tls must be no, yes or both, not " + choice);
    };
  }

  private static Set<String> names(String list) {
    var names = Set.copyOf(List.of(list.split(",", -1)));
    var known = Stream.concat(Suite.PARTS.stream(), workloads().stream()).toList();
    names.stream().filter(name -> !known.contains(name)).findFirst().ifPresent(unknown -> {
      throw new IllegalArgumentException(
          "--only: unknown name " + unknown + "; choose from " + String.join(", ", known));
    });
    return names;
  }

  private static List<String> workloads() {
    return Workloads.all().stream().map(Workload::name).toList();
  }
}

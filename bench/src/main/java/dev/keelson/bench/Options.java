package dev.keelson.bench;

import dev.keelson.base.time.SystemTime;
import dev.keelson.bench.contest.ColdStores;
import dev.keelson.bench.contest.Contest;
import dev.keelson.bench.contest.EtcdctlStarts;
import dev.keelson.bench.contest.IdleMembers;
import dev.keelson.bench.contest.LeaderFailover;
import dev.keelson.bench.contest.LightLoad;
import dev.keelson.bench.contest.Plan;
import dev.keelson.bench.contest.SingleMember;
import dev.keelson.bench.contest.WarmStores;
import dev.keelson.bench.kube.Rollouts;
import dev.keelson.bench.kube.ServerStarts;
import dev.keelson.bench.kube.Takeover;
import dev.keelson.bench.kube.UpstreamCreates;
import dev.keelson.bench.load.Workloads;
import dev.keelson.bench.measure.Batch;
import dev.keelson.bench.measure.Window;
import dev.keelson.bench.peer.Contestant;
import dev.keelson.bench.peer.ServerProgram;
import dev.keelson.bench.report.PerformancePage;
import dev.keelson.bench.report.Report;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The command line of {@code ./dev bench}. */
final class Options {
  private static final List<String> DEFAULT_PARTS =
      List.of("light", "cold", "warm", "single", "failover", "etcdctl", "start", "pods");
  private static final List<String> OTHER_PARTS = List.of("idle", "takeover", "apiserver");
  private static final List<String> COLD = List.of("put-1", "put-100", "put-1000", "get");
  private static final List<String> WARM = List.of("put-1", "put-100", "put-1000", "get", "range", "watch");

  static final String USAGE =
      """
      Usage: bench [--quick] [--only=NAME,...] [--tls=no|yes|both] [--against=COMMIT|PRODUCT] [OPTION ...]
             bench --page [--quick]

             bench api [--quick] [--only=idle,creates,gets,list,watch,three,definitions,history,fairness]
             bench growth [--quick] [--only=keys,watchers,objects,large] [--against=COMMIT|PRODUCT] [--rounds=N]
                          [--megabytes=N]
             bench profile [--only=NAME] [--seconds=N] [--kube-apiserver=PROGRAM]
             bench fleet [--nodes=N] [--pods=N | --only=idle] [--side=keelson|other|both] [--minutes=N]
                         [--rest=SECONDS] [--against=COMMIT|PRODUCT]
             bench proxy [--services=N]

      Without a command, measures Keelson and the newest etcd and Kubernetes in turn, which takes about 35 minutes.
      Tables go to standard output as Markdown, and progress to standard error. --only selects among these parts:
        light        Latency of ten puts a second, from the start of three members on.
        cold         Memory and first requests of three members that have been idle since their start.
        warm         Puts, gets, ranges, watches and memory of three warmed-up members.
        single       One member: its first start, and a million keys.
        failover     Time without writes after the leader is killed or frozen.
        etcdctl      Time until the first request and the first output of a command.
        start        Time until a new store and API server are ready.
        pods         One control plane: rollouts on hollow nodes, and memory, CPU and disk writes at rest.
      These run only if --only names them:
        idle         Memory, CPU and disk writes of idle members.
        takeover     Time without controllers and scheduler after one of three servers is killed or frozen.
        apiserver    Creates through kube-apiserver on each store.
        WORKLOAD     One workload on warmed-up members:
                     %s

      Commands:
        api          Load the Kubernetes API.
        growth       Measure time and memory with growing numbers of keys, watchers and objects, and with large
                     values (default: 1,000 MB).
        profile      Show where warmed-up members spend CPU time under the workload that --only names: a store
                     workload (default: put-1000), creates (Kubernetes API), pods (the rollout of fleet), or upstream
                     (the store under kube-apiserver).
        fleet        Measure one server with many hollow nodes: at rest, during a rollout, while pods are replaced,
                     and through a restart (default: 1,000 nodes and 10,000 pods). The other side is Kubernetes,
                     or what --against names. A rollout creates no more pods after --minutes (default: 60).
        proxy        Measure Service updates on one node, compared with full rewrites as kube-proxy does them
                     (default: 10,000 Services).

      Options:
        --page       Write docs/reference/performance.md, in about 30 minutes (defaults: --pods=1000 --rest=20).
                     With --quick, or if a part fails, only bench/target/performance.md is written.
        --quick      A smoke test of about three minutes: one short round, small sizes, hardly any warm-up.
        --against    Compare with another Keelson: a commit, which is built into the user's cache, or the directory
                     of a built product.
        --tls        Whether clients and members connect with TLS (default: no; both for light and etcdctl).
        --rounds     How often the sides take turns (default: 3).
        --scale      Number of requests in each measurement, in percent of the default.
        --minutes    Duration of light (default: 5).
        --seconds    Duration of a profile (default: 15).
        --idle       Seconds for which new members are idle before cold or idle measures them (default: 25).
        --warm-up    Seconds of warm-up for both sides together; the last pass is completed (default: 150).
        --rest       Seconds of each measurement at rest, which begins after half that time (default: 40;
                     fleet: 108). Disk writes need ten minutes, because the log grows by a megabyte at a time.
        --nodes, --pods
                     Number of hollow nodes, and of pods in each of three rollouts (default: 300 and 3,000).
        --keelson    Path of the program keelson (default: the built one).
        --etcd, --etcdctl
                     Paths of etcd (default: the newest of Debian unstable, conda-forge and this machine) and of
                     etcdctl (default: beside etcd).
        --benchmark  Path of etcd's load program, tools/benchmark (default: built from Debian's sources).
        --kubernetes Directory of kube-apiserver, kube-controller-manager and kube-scheduler (default: conda-forge's).
        --data       Directory in which the members' data directories are created.
      """.formatted(String.join(", ", workloads()));

  private Options() {}

  static Suite parse(List<String> words, Report report) throws IOException, InterruptedException {
    var arguments = new Arguments(words);
    boolean quick = arguments.takeFlag("--quick");
    boolean page = arguments.takeFlag("--page");
    var only = arguments.value("--only");
    var chosen = only.map(Options::names).orElse(Set.copyOf(DEFAULT_PARTS));
    var tls = arguments.value("--tls");
    var tlsModes = tlsModes(tls.orElse("no"));
    var plan = plan(arguments, quick, page);
    int nodes = arguments.number("--nodes", quick ? 30 : 300);
    int pods = arguments.number("--pods", quick ? 100 : page ? 1_000 : 3_000);
    int minutes = arguments.number("--minutes", quick ? 1 : 5);
    var batches = Workloads.all(arguments.benchmark());
    var kubernetes = arguments.value("--kubernetes").map(Path::of);
    var ours = arguments.ours();
    var baseline = arguments.baseline();
    var theirs = baseline.isPresent() ? baseline.get() : upstream(arguments, kubernetes);
    arguments.requireNoneLeft();
    if (page && (only.isPresent() || tls.isPresent() || baseline.isPresent())) {
      throw new IllegalArgumentException("--page cannot be combined with --only, --tls or --against");
    }
    if (kubernetes.isEmpty() && (page || chosen.contains("apiserver"))) {
      throw new IllegalArgumentException("--page and --only=apiserver need --kubernetes=DIRECTORY");
    }
    var contest = new Contest(ours, theirs, plan, SystemTime.CLOCK, report, new PerformancePage());
    var others = new LinkedHashMap<String, Suite.Part>();
    others.put("idle", new IdleMembers(contest, tlsModes)::run);
    others.put("single", new SingleMember(contest, quick ? 50_000 : 1_000_000)::run);
    others.put("failover", new LeaderFailover(contest)::run);
    others.put("etcdctl", new EtcdctlStarts(contest, tlsModes(tls.orElse("both")))::run);
    others.put("start", new ServerStarts(contest)::run);
    others.put("pods", new Rollouts(contest, nodes, pods)::run);
    others.put("takeover", new Takeover(contest)::run);
    kubernetes.ifPresent(programs -> others.put(
        "apiserver",
        new UpstreamCreates(contest, new ServerProgram("Kubernetes", programs.resolve("kube-apiserver")))::run));
    others.keySet().retainAll(chosen);
    var parts = new LinkedHashMap<String, Suite.Part>();
    if (chosen.contains("light")) {
      tlsModes(tls.orElse("both"))
          .forEach(on -> parts.put(on ? "light with TLS" : "light", new LightLoad(contest, minutes, on)::run));
    }
    parts.putAll(loads(contest, chosen, batches, tlsModes));
    parts.putAll(others);
    return new Suite(contest, parts, page);
  }

  /** The chosen parts that run workloads on three members. */
  private static Map<String, Suite.Part> loads(
      Contest contest, Set<String> chosen, List<Batch> batches, List<Boolean> tlsModes) {
    var cold = batches.stream().filter(batch -> COLD.contains(batch.load().name())).toList();
    var warm = batches.stream().filter(batch -> chosen.contains(batch.load().name())
        || (chosen.contains("warm") && WARM.contains(batch.load().name()))).toList();
    var parts = new LinkedHashMap<String, Suite.Part>();
    for (boolean tls : tlsModes) {
      var suffix = tls ? " with TLS" : "";
      if (chosen.contains("cold")) {
        parts.put("cold" + suffix, new ColdStores(contest, cold, tls)::run);
      }
      if (!warm.isEmpty()) {
        parts.put("warm" + suffix, () -> {
          try (var stores = new WarmStores(contest, tls)) {
            stores.compare(warm);
          }
        });
      }
    }
    return parts;
  }

  static Contestant upstream(Arguments arguments, Optional<Path> kubernetes)
      throws IOException, InterruptedException {
    var etcd = Path.of(arguments.value("--etcd").orElse("/usr/bin/etcd"));
    var etcdctl = arguments.value("--etcdctl").map(Path::of).orElse(etcd.resolveSibling("etcdctl"));
    return Contestant.upstream(etcd, etcdctl, kubernetes);
  }

  private static Plan plan(Arguments arguments, boolean quick, boolean page) {
    var rest = Duration.ofSeconds(arguments.number("--rest", quick ? 2 : page ? 20 : 40));
    return new Plan(
        arguments.number("--rounds", quick ? 1 : 3),
        arguments.number("--scale", quick ? 10 : 100),
        Duration.ofSeconds(arguments.number("--idle", quick ? 2 : 25)),
        Duration.ofSeconds(arguments.number("--warm-up", quick ? 1 : 150)),
        new Window(rest.dividedBy(2), rest),
        quick,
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
    var known = Stream.of(DEFAULT_PARTS, OTHER_PARTS, workloads()).flatMap(List::stream).toList();
    names.stream().filter(name -> !known.contains(name)).findFirst().ifPresent(unknown -> {
      throw new IllegalArgumentException(
          "--only: unknown name " + unknown + "; choose from " + String.join(", ", known));
    });
    return names;
  }

  private static List<String> workloads() {
    return Workloads.all(Path.of("benchmark")).stream().map(batch -> batch.load().name()).toList();
  }
}

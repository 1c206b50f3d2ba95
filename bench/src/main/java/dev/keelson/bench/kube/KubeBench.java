package dev.keelson.bench.kube;

import dev.keelson.base.time.Time;
import dev.keelson.bench.contest.JitWarmUp;
import dev.keelson.bench.measure.Outcome;
import dev.keelson.bench.measure.Window;
import dev.keelson.bench.measure.Workload;
import dev.keelson.bench.peer.ApiServers;
import dev.keelson.bench.peer.KubeCluster;
import dev.keelson.bench.peer.Pauses;
import dev.keelson.bench.report.Table;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Runs the API server benchmarks in sequence on the main thread. Members are warmed up first if
 * {@link BenchSettings#settled} is set. Creates on three members are also measured cold.
 */
public final class KubeBench {
  private static final int OBJECTS = 56_000;
  private static final int WATCHERS = 1_000;
  private static final Duration BETWEEN_EVENTS = Duration.ofMillis(10);
  private static final Duration IDLE = Duration.ofSeconds(10);
  private static final Set<Part> ONE_MEMBER_PARTS = Set.of(Part.IDLE, Part.CREATES, Part.GETS, Part.LIST, Part.WATCH);

  private final BenchSettings settings;
  private final Time time;
  private final Consumer<String> progress;
  private final List<ReportRow> lines = new ArrayList<>();

  public enum Part { IDLE, CREATES, GETS, LIST, WATCH, THREE, DEFINITIONS, HISTORY, FAIRNESS }

  /** What to measure. With {@code settled}, members are first warmed up until the JIT compilers are idle. */
  public record BenchSettings(Path program, Path under, Window window, boolean settled, Set<Part> parts) {}

  public KubeBench(BenchSettings settings, Time time, Consumer<String> progress) {
    this.settings = settings;
    this.time = time;
    this.progress = progress;
  }

  /** Runs the chosen parts, and returns their tables. */
  public List<Table> run() throws IOException, InterruptedException {
    if (!Collections.disjoint(settings.parts(), ONE_MEMBER_PARTS)) {
      oneMember();
    }
    if (wants(Part.THREE)) {
      threeMembers();
    }
    if (wants(Part.DEFINITIONS)) {
      definitions();
    }
    if (wants(Part.HISTORY)) {
      new HistoryBench(settings, time, progress).run(this::add);
    }
    var tables = new ArrayList<Table>();
    if (!lines.isEmpty()) {
      tables.add(new Table(ReportRow.HEADINGS, lines.stream().map(ReportRow::cells).toList()));
    }
    if (wants(Part.FAIRNESS)) {
      tables.add(new FairnessBench(settings, time, progress).run());
    }
    return tables;
  }

  private void oneMember() throws IOException, InterruptedException {
    var began = time.monotonicNanos();
    try (var cluster = KubeCluster.start(settings.program(), 1, settings.under(), time)) {
      add(ReportRow.ofSeconds("first start to /readyz", time.secondsSince(began)));
      var loads = ApiLoads.prepare(cluster);
      warmUpJit("one member", cluster, loads);
      if (wants(Part.IDLE)) {
        idle("idle, one member", cluster);
      }
      if (wants(Part.GETS)) {
        measure("GET of one object, token and RBAC", cluster, loads.gets(Scripts.JSON));
        measure("the same in protobuf", cluster, loads.gets(Scripts.PROTOBUF));
      }
      if (wants(Part.LIST)) {
        var title = "list of %,d ConfigMaps, one client".formatted(loads.fill(OBJECTS));
        measure(title, cluster, loads.lists(Scripts.JSON));
        measure("the same in protobuf", cluster, loads.lists(Scripts.PROTOBUF));
      }
      if (wants(Part.CREATES)) {
        measure("creates of 600 bytes, one member", cluster, loads.creates());
      }
      if (wants(Part.WATCH)) {
        var watch = new PodWatch("watch", "", WATCHERS, BETWEEN_EVENTS, ApiLoads.connections(cluster));
        measure("1,000 watchers, 100 events/s", cluster, watch);
      }
    }
  }

  private void threeMembers() throws IOException, InterruptedException {
    try (var cluster = KubeCluster.start(settings.program(), 3, settings.under(), time)) {
      var loads = ApiLoads.prepare(cluster);
      measure("creates of 600 bytes, three members, first 30 s", cluster, loads.creates());
      if (settings.settled()) {
        warmUpJit("three members", cluster, loads);
        measure("creates of 600 bytes, three members", cluster, loads.creates());
      }
      idle("idle, one of three", cluster);
    }
  }

  private void definitions() throws IOException, InterruptedException {
    try (var cluster = KubeCluster.start(settings.program(), 3, settings.under(), time)) {
      var loads = ApiLoads.prepare(cluster);
      var pauses = Pauses.record(cluster.members());
      long leaders = cluster.members().leadersSeen();
      long before = cluster.target().usage().get().pssBytesMax();
      var began = time.monotonicNanos();
      loads.createCrds();
      add(ReportRow.ofSeconds(LargeCrds.COUNT + " CRDs of 200 KB, three members",
          time.secondsSince(began)));
      measure("discovery", cluster, loads.discovery());
      var last = measure("OpenAPI v3 of a group, 5 MB", cluster, loads.openApi());
      add(ReportRow.ofMegabytes("PSS growth of a member", last.pssBytesMax() - before));
      add(ReportRow.of("longest JVM pause of a member", pauses.longest().toMillis() + " ms"));
      add(ReportRow.of("leader changes", Long.toString(cluster.members().leadersSeen() - leaders)));
    }
  }

  private void warmUpJit(String where, KubeCluster cluster, ApiLoads loads) throws InterruptedException {
    if (settings.settled()) {
      new JitWarmUp(List.of(loads.createsAndDeletes(), loads.gets(Scripts.JSON)), time, progress)
          .run(where, cluster.target());
    }
  }

  private void idle(String title, KubeCluster cluster) throws InterruptedException {
    time.pause(settings.window().warmUp());
    var target = cluster.target();
    var before = target.usage().get();
    time.pause(IDLE);
    var after = target.usage().get();
    var share = (after.cpuNanos() - before.cpuNanos()) * 100.0 / IDLE.toNanos() / target.endpoints().size();
    add(ReportRow.of(title, "%.1f %% of a core".formatted(share)));
  }

  private Outcome measure(String title, ApiServers servers, Workload workload) throws InterruptedException {
    var outcome = workload.run(servers.target(), settings.window());
    add(ReportRow.of(title, outcome));
    return outcome;
  }

  private boolean wants(Part part) {
    return settings.parts().contains(part);
  }

  private void add(ReportRow line) {
    lines.add(line);
    progress.accept(String.join("  ", line.cells()));
  }
}

package dev.keelson.bench.growth;

import dev.keelson.bench.kube.ApiLoads;
import dev.keelson.bench.load.Workloads;
import dev.keelson.bench.measure.Target;
import dev.keelson.bench.measure.Time;
import dev.keelson.bench.measure.Window;
import dev.keelson.bench.peer.Cluster;
import dev.keelson.bench.peer.KubeCluster;
import dev.keelson.bench.peer.Peer;
import dev.keelson.bench.report.Table;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** One member with more and more of one thing. Where growth is linear, the time for one of them stays the same. */
public final class GrowthBench {
  private static final List<String> HEAD = List.of("workload", "count", "seconds", "us each", "RSS MB");
  private static final Window WINDOW = new Window(Duration.ofSeconds(3), Duration.ofSeconds(5));
  private static final int KEYS_BETWEEN_PROGRESS = 1_000_000;
  private static final Cluster.Arguments NO_QUOTA =
      new Cluster.Arguments(List.of(), _ -> List.of("--quota-backend-bytes=" + (1L << 40)));

  private final Path program;
  private final Path under;
  private final Sizes sizes;
  private final Set<Part> parts;
  private final Time time;
  private final Consumer<String> progress;
  private final List<List<String>> rows = new ArrayList<>();

  /** What can be chosen. */
  public enum Part { KEYS, WATCHERS, OBJECTS }

  /** Each in ascending order. */
  public record Sizes(List<Integer> keys, List<Integer> watchers, List<Integer> objects) {}

  /** The program is the one that serves the Kubernetes API; {@code etcd} lies beside it. */
  public GrowthBench(Path program, Path under, Sizes sizes, Set<Part> parts, Time time, Consumer<String> progress) {
    this.program = program;
    this.under = under;
    this.sizes = sizes;
    this.parts = Set.copyOf(parts);
    this.time = time;
    this.progress = progress;
  }

  public Table run() throws IOException, InterruptedException {
    var store = new Peer("keelson", program.resolveSibling("etcd"));
    if (parts.contains(Part.KEYS)) {
      keys(store);
    }
    if (parts.contains(Part.WATCHERS)) {
      watchers(store);
    }
    if (parts.contains(Part.OBJECTS)) {
      objects();
    }
    return new Table(HEAD, rows);
  }

  private void keys(Peer store) throws IOException, InterruptedException {
    try (var cluster = Cluster.start(store, 1, under, time, NO_QUOTA)) {
      int written = 0;
      double seconds = 0;
      for (int keys : sizes.keys()) {
        var began = time.nanos();
        while (written < keys) {
          int next = Math.min(keys, written + KEYS_BETWEEN_PROGRESS);
          Workloads.fill(store.name(), cluster.target(), written, next);
          written = next;
          progress.accept("%,d of %,d keys".formatted(written, keys));
        }
        seconds += time.secondsSince(began);
        add("keys: write", keys, seconds, cluster.target());
        add("keys: kill -9 to ready", keys, cluster.killAndRestart().toNanos() / 1e9, cluster.target());
        began = time.nanos();
        Workloads.count(store.name(), cluster.target(), keys);
        add("keys: count", keys, time.secondsSince(began), cluster.target());
      }
    }
  }

  private void watchers(Peer store) throws IOException, InterruptedException {
    try (var cluster = Cluster.start(store, 1, under, time)) {
      for (int watchers : sizes.watchers()) {
        var outcome = Workloads.watch(watchers).run(cluster.target(), WINDOW).orFail("watching");
        add("watchers: one event each", watchers, watchers / outcome.operationsPerSecond(), outcome.rssBytesMax());
      }
    }
  }

  private void objects() throws IOException, InterruptedException {
    try (var cluster = KubeCluster.start(program, 1, under, time)) {
      var loads = ApiLoads.prepare(cluster);
      double seconds = 0;
      for (int objects : sizes.objects()) {
        var began = time.nanos();
        loads.fill(objects);
        seconds += time.secondsSince(began);
        add("ConfigMaps: create", objects, seconds, cluster.target());
        var lists = loads.lists().run(cluster.target(), WINDOW).orFail("listing");
        add("ConfigMaps: list", objects, lists.p50Micros() / 1e6, lists.rssBytesMax());
      }
    }
  }

  private void add(String work, int count, double seconds, Target target) {
    add(work, count, seconds, target.usage().get().rssBytesMax());
  }

  private void add(String work, int count, double seconds, long rssBytes) {
    var row = List.of(work, "%,d".formatted(count), "%.4g".formatted(seconds), "%.2f".formatted(seconds * 1e6 / count),
        "%.0f".formatted(rssBytes / 1e6));
    rows.add(row);
    progress.accept(String.join("  ", row));
  }
}

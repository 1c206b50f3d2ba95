package dev.keelson.bench.growth;

import dev.keelson.base.time.Time;
import dev.keelson.bench.kube.ApiLoads;
import dev.keelson.bench.load.Dataset;
import dev.keelson.bench.load.Workloads;
import dev.keelson.bench.measure.Target;
import dev.keelson.bench.measure.Window;
import dev.keelson.bench.peer.Cluster;
import dev.keelson.bench.peer.Contestant;
import dev.keelson.bench.peer.KubeCluster;
import dev.keelson.bench.peer.Programs;
import dev.keelson.bench.peer.ServerProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Measures one member with growing numbers of keys, watchers or objects. Only the main thread uses it. */
public final class GrowthBench {
  private static final Window WINDOW = new Window(Duration.ofSeconds(3), Duration.ofSeconds(5));
  private static final int KEYS_BETWEEN_PROGRESS = 1_000_000;

  /** 400 MB. */
  private static final int DELETED_VALUES = 6_100;

  private static final Cluster.Arguments NO_QUOTA = Cluster.Arguments.of(false, "--quota-backend-bytes=" + (1L << 40));

  private final Contestant side;
  private final Path etcdctl;
  private final Path dataParent;
  private final Sizes sizes;
  private final Time time;
  private final Consumer<String> progress;
  private final List<Step> steps = new ArrayList<>();

  public enum Part { KEYS, WATCHERS, OBJECTS, LARGE }

  /** The sizes to measure, each list in ascending order. {@code megabytes} is the total of the large values. */
  public record Sizes(List<Integer> keys, List<Integer> watchers, List<Integer> objects, int megabytes) {}

  /** The etcdctl is the same for all sides, so that only the members differ. */
  public GrowthBench(Contestant side, Path etcdctl, Path dataParent, Sizes sizes, Time time,
      Consumer<String> progress) {
    this.side = side;
    this.etcdctl = etcdctl;
    this.dataParent = dataParent;
    this.sizes = sizes;
    this.time = time;
    this.progress = progress;
  }

  /** Measures one part. An instance can run only once. */
  public List<Step> run(Part part) throws IOException, InterruptedException {
    switch (part) {
      case KEYS -> keys(side.store());
      case WATCHERS -> watchers(side.store());
      case OBJECTS -> objects();
      case LARGE -> large(side.store());
    }
    return steps;
  }

  private void keys(ServerProgram store) throws IOException, InterruptedException {
    try (var cluster = Cluster.start(store, 1, dataParent, time, NO_QUOTA)) {
      int written = 0;
      double seconds = 0;
      for (int keys : sizes.keys()) {
        var began = time.monotonicNanos();
        while (written < keys) {
          int next = Math.min(keys, written + KEYS_BETWEEN_PROGRESS);
          Dataset.fill(store.name(), cluster.target(), written, next);
          written = next;
          progress.accept("%,d of %,d keys".formatted(written, keys));
        }
        seconds += time.secondsSince(began);
        add("keys: write", keys, seconds, cluster.target());
        add("keys: kill -9 to ready", keys, cluster.killAndRestart().toNanos() / 1e9, cluster.target());
        began = time.monotonicNanos();
        Dataset.count(store.name(), cluster.target(), keys);
        add("keys: count", keys, time.secondsSince(began), cluster.target());
      }
    }
  }

  private void watchers(ServerProgram store) throws IOException, InterruptedException {
    try (var cluster = Cluster.start(store, 1, dataParent, time)) {
      for (int watchers : sizes.watchers()) {
        var outcome = Workloads.watch(watchers).run(cluster.target(), WINDOW).orFail("watching");
        add("watchers: one event each", watchers, watchers / outcome.operationsPerSecond(), outcome.pssBytesMax());
      }
    }
  }

  private void objects() throws IOException, InterruptedException {
    try (var cluster = KubeCluster.start(side.server().orElseThrow().program(), 1, dataParent, time)) {
      var loads = ApiLoads.prepare(cluster);
      double seconds = 0;
      for (int objects : sizes.objects()) {
        var began = time.monotonicNanos();
        loads.fill(objects);
        seconds += time.secondsSince(began);
        add("ConfigMaps: create", objects, seconds, cluster.target());
        var lists = loads.lists().run(cluster.target(), WINDOW).orFail("listing");
        add("ConfigMaps: list", objects, lists.p50Micros() / 1e6, lists.pssBytesMax());
      }
    }
  }

  private void large(ServerProgram store) throws IOException, InterruptedException {
    int values = (int) (sizes.megabytes() * 1_000_000L / Dataset.LARGE_BYTES);
    try (var cluster = Cluster.start(store, 1, dataParent, time, NO_QUOTA)) {
      long began = time.monotonicNanos();
      Dataset.fillLarge(store.name(), cluster.target(), values, 0);
      add("values of 64 KB: write", values, time.secondsSince(began), cluster.target());
      began = time.monotonicNanos();
      Dataset.fillLarge(store.name(), cluster.target(), values / 10, values);
      add("values of 64 KB: overwrite", values / 10, time.secondsSince(began), cluster.target());
      add("values of 64 KB: kill -9 to ready", values, cluster.killAndRestart().toNanos() / 1e9, cluster.target());
      etcdctl(cluster, "compact", values, "compaction", "--physical", Integer.toString(values + values / 10));
      etcdctl(cluster, "save a snapshot", values, "snapshot", "save", cluster.home().resolve("snapshot").toString());
      int deleted = Math.min(values, DELETED_VALUES);
      etcdctl(cluster, "delete at once", deleted, "del", Workloads.key(0), Workloads.key(deleted));
    }
  }

  private void etcdctl(Cluster cluster, String work, int count, String... words)
      throws IOException, InterruptedException {
    var arguments = Stream.concat(Stream.of("--command-timeout=1h"), Stream.of(words)).toArray(String[]::new);
    long began = time.monotonicNanos();
    Programs.run(cluster.etcdctl(etcdctl, arguments));
    add("values of 64 KB: " + work, count, time.secondsSince(began), cluster.target());
  }

  private void add(String work, int count, double seconds, Target target) {
    add(work, count, seconds, target.usage().get().pssBytesMax());
  }

  private void add(String work, int count, double seconds, long pssBytes) {
    steps.add(new Step(work, count, seconds, pssBytes));
    progress.accept(side.name() + "  " + String.join("  ", steps.getLast().cells()));
  }
}

package dev.keelson.bench.kube;

import dev.keelson.base.time.Time;
import dev.keelson.bench.contest.JitWarmUp;
import dev.keelson.bench.kube.KubeBench.BenchSettings;
import dev.keelson.bench.measure.Outcome;
import dev.keelson.bench.measure.Window;
import dev.keelson.bench.measure.Workload;
import dev.keelson.bench.peer.ApiServers;
import dev.keelson.bench.peer.KubeCluster;
import dev.keelson.bench.report.Table;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.HdrHistogram.Histogram;

/**
 * Measures how much one flooding client delays three others, with and without priority and fairness. The main thread
 * owns all fields, and the thread "flood" runs the flood.
 */
final class FairnessBench {
  private static final List<String> HEADINGS = List.of("fairness, flood: victim", "flood/s",
      "p50 alone ms", "p50 ms", "p50 ratio", "p99 alone ms", "p99 ms", "p99 ratio", "samples");
  private static final int CONNECTIONS = 50;
  private static final int LISTED_OBJECTS = 5_000;
  private static final String CREATED = "/api/v1/namespaces/kube-public/configmaps";
  private static final String LISTED = "/api/v1/namespaces/kube-node-lease/configmaps";
  private static final Duration FILL_TIMEOUT = Duration.ofMinutes(5);
  private static final Duration WARM_UP = Duration.ofSeconds(1);

  /** The victims take turns, so they never delay each other. */
  private static final Duration BETWEEN_REQUESTS = Duration.ofMillis(2);

  private final BenchSettings options;
  private final Window window;
  private final Time time;
  private final Consumer<String> progress;
  private final AtomicInteger names = new AtomicInteger();
  private final List<List<String>> rows = new ArrayList<>();

  private record Flooded(List<Histogram> latencies, Outcome flood) {}

  FairnessBench(BenchSettings options, Time time, Consumer<String> progress) {
    this.options = options;
    this.window = new Window(WARM_UP, options.window().measured().dividedBy(2));
    this.time = time;
    this.progress = progress;
  }

  Table run() throws IOException, InterruptedException {
    run(true);
    run(false);
    return new Table(HEADINGS, rows);
  }

  private void run(boolean fairness) throws IOException, InterruptedException {
    try (var cluster = KubeCluster.start(
            options.program(), 1, options.under(), time, "--enable-priority-and-fairness=" + fairness);
        var connections = ApiLoads.connections(cluster).get()) {
      prepare(cluster);
      var victims = List.of(Victim.heartbeat(time), Victim.leaderElection(time), Victim.kubectlGet(time));
      victims.forEach(victim -> connections.open(cluster.target().endpoints().getFirst(), victim));
      var floods = new ArrayList<>(floods(cluster, "user", ApiServers.FLOODER));
      for (var flood : floods) {
        var _ = measure(cluster, victims, flood); // so that the compilers have seen every path
      }
      floods.addAll(floods(cluster, "admin", ApiServers.ADMIN));
      var alone = measure(victims);
      for (var flood : floods) {
        var flooded = measure(cluster, victims, flood);
        for (int i = 0; i < victims.size(); i++) {
          add((fairness ? "on, " : "off, ") + flood.name() + ": " + victims.get(i).name(), flooded.flood(),
              alone.get(i), flooded.latencies().get(i));
        }
      }
    }
  }

  private void prepare(KubeCluster cluster) throws IOException, InterruptedException {
    var loads = ApiLoads.prepare(cluster);
    Setup.grantClusterAdmin(cluster, "flooder", "system:kube-scheduler");
    var filled = new AtomicInteger();
    ApiLoads.of("filling", cluster, CONNECTIONS,
        _ -> Scripts.fills(filled, LISTED_OBJECTS, LISTED, number -> Scripts.configMap("listed-" + number)))
        .runToCompletion(cluster.target(), FILL_TIMEOUT);
    if (options.settled()) {
      new JitWarmUp(List.of(loads.createsAndDeletes(), loads.gets(Scripts.JSON)), time, progress)
          .run("fairness", cluster.target());
    }
  }

  private List<Workload> floods(KubeCluster cluster, String who, String token) {
    return List.of(
        ApiLoads.of("gets by " + who, cluster, CONNECTIONS,
            _ -> Scripts.reads(token, LISTED + "/listed-0", Scripts.JSON, 0)),
        ApiLoads.of("creates by " + who, cluster, CONNECTIONS, _ -> Scripts.creates(token, CREATED, names)),
        ApiLoads.of("lists by " + who, cluster, CONNECTIONS, _ -> Scripts.reads(token, LISTED, Scripts.JSON, 0)));
  }

  private Flooded measure(KubeCluster cluster, List<Victim> victims, Workload flood)
      throws IOException, InterruptedException {
    var flooding = new FutureTask<>(() -> flood.run(cluster.target(), window));
    Thread.ofPlatform().daemon().name("flood").start(flooding);
    var latencies = measure(victims);
    try {
      return new Flooded(latencies, flooding.get());
    } catch (ExecutionException failed) {
      throw new IOException(flood.name() + " failed", failed.getCause());
    }
  }

  private List<Histogram> measure(List<Victim> victims) throws IOException, InterruptedException {
    var latencies = victims.stream().map(_ -> new Histogram(3)).toList();
    long from = time.monotonicNanos() + window.warmUp().toNanos();
    // Without a sample, a victim that was delayed beyond the window would show a latency of 0.
    while (time.monotonicNanos() < from + window.measured().toNanos() || latencies.getFirst().getTotalCount() == 0) {
      for (int i = 0; i < victims.size(); i++) {
        long took = victims.get(i).timeRequest();
        if (time.monotonicNanos() >= from) {
          latencies.get(i).recordValue(took);
        }
        time.pause(BETWEEN_REQUESTS);
      }
    }
    return latencies;
  }

  private void add(String title, Outcome flood, Histogram alone, Histogram flooded) {
    var row = new ArrayList<>(List.of(
        title, flood.errors() > 0 ? flood.error() : "%,.0f".formatted(flood.operationsPerSecond())));
    for (int percentile : List.of(50, 99)) {
      double before = alone.getValueAtPercentile(percentile) / 1e6;
      double after = flooded.getValueAtPercentile(percentile) / 1e6;
      row.addAll(List.of("%.2f".formatted(before), "%.2f".formatted(after), "%.1f".formatted(after / before)));
    }
    row.add(Long.toString(flooded.getTotalCount()));
    rows.add(row);
    progress.accept(String.join("  ", row));
  }
}

package dev.keelson.bench.kube;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.base.time.Time;
import dev.keelson.bench.measure.Work;
import dev.keelson.bench.peer.Cluster;
import dev.keelson.bench.peer.HollowNodes;
import dev.keelson.bench.peer.KubeCluster;
import dev.keelson.bench.report.Table;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.https.HttpsTransport;
import dev.keelson.orchestrator.client.https.Kubeconfig;
import dev.keelson.orchestrator.client.informer.Informer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/** Benchmarks of controllers, scheduler and nodes together: deployments on hollow nodes, with one member. */
public final class FleetBench {
  private static final int DEPLOYMENTS = 10;
  private static final int SCALED_TO = 100;
  private static final Duration IDLE = Duration.ofSeconds(20);
  private static final Duration SETTLE = Duration.ofSeconds(10);
  private static final Duration ROLL_OUT_MAX = Duration.ofMinutes(5);

  private final Path program;
  private final Path under;
  private final int nodes;
  private final int pods;
  private final Time time;
  private final Consumer<String> progress;
  private final List<Line> lines = new ArrayList<>();

  /** Runs the work, and looks at the members meanwhile. */
  public interface Observer {
    void observe(Cluster members, Work work) throws IOException, InterruptedException;
  }

  public FleetBench(Path program, Path under, int nodes, int pods, Time time, Consumer<String> progress) {
    this.program = program;
    this.under = under;
    this.nodes = nodes;
    this.pods = pods;
    this.time = time;
    this.progress = progress;
  }

  /** Runs everything, and gives the report. */
  public Table run() throws IOException, InterruptedException {
    return run((_, rollOut) -> rollOut.run());
  }

  /** The same, with the last roll-out in the hands of the observer. */
  public Table run(Observer observer) throws IOException, InterruptedException {
    try (var cluster = KubeCluster.start(program, 1, under, time)) {
      var began = time.monotonicNanos();
      try (var fleet = HollowNodes.start(program, nodes, cluster.kubeconfig(0), under, time);
          var transport = new HttpsTransport(Kubeconfig.read(cluster.kubeconfig(0)), "keelson")) {
        add(Line.ofSeconds("%,d nodes registered".formatted(nodes), time.secondsSince(began)));
        measure(cluster, fleet, new RestClient(transport), observer);
      }
    }
    return new Table(Line.HEAD, lines.stream().map(Line::cells).toList());
  }

  private void measure(KubeCluster cluster, HollowNodes fleet, ApiClient client, Observer observer)
      throws IOException, InterruptedException {
    idle("idle without pods", cluster, fleet);
    var census = new PodCensus(time, progress);
    try (var informer = Informer.start(client, ResourceTypes.PODS, Selection.of("default"), new SplittableRandom())) {
      informer.listen(census::changed);
      informer.synced().join();
      client.create(ResourceTypes.DEPLOYMENTS, "default", Manifests.deployment("scaled", 0));
      time.pause(SETTLE);
      var began = time.monotonicNanos();
      scale(client, "scaled", SCALED_TO);
      census.await(SCALED_TO, ROLL_OUT_MAX);
      add(Line.ofSeconds("scale 0 to " + SCALED_TO + ", all Running", time.secondsSince(began)));
      scale(client, "scaled", 0);
      census.await(0, ROLL_OUT_MAX);
      rollOut(client, census);
      idle("idle with these pods", cluster, fleet);
      add(Line.ofMegabytes("server PSS", cluster.target().usage().get().pssBytesMax()));
      scaleAll(client, census, 0);
      observer.observe(cluster.members(), () -> rollOutAgain(cluster, fleet, client, census));
    }
  }

  private void rollOut(ApiClient client, PodCensus census) throws IOException, InterruptedException {
    var began = time.monotonicNanos();
    for (int i = 0; i < DEPLOYMENTS; i++) {
      client.create(ResourceTypes.DEPLOYMENTS, "default", Manifests.deployment("load-" + i, pods / DEPLOYMENTS));
    }
    census.await(pods / DEPLOYMENTS * DEPLOYMENTS, ROLL_OUT_MAX);
    add(Line.ofSeconds("%,d pods in %d Deployments, all Running".formatted(pods, DEPLOYMENTS),
        time.secondsSince(began)));
    add(Line.of("pods bound during the rollout", "%,.0f/s".formatted(census.boundPerSecond())));
  }

  /** The first time, the server's code was new to Java's compilers. */
  private int rollOutAgain(KubeCluster cluster, HollowNodes fleet, ApiClient client, PodCensus census)
      throws IOException, InterruptedException {
    long server = cluster.target().usage().get().cpuNanos();
    long agent = fleet.usage().cpuNanos();
    var began = time.monotonicNanos();
    int all = scaleAll(client, census, pods / DEPLOYMENTS);
    add(Line.of("second rollout, pods reaching Running", "%,.0f/s".formatted(all / time.secondsSince(began))));
    add(perPod("server", cluster.target().usage().get().cpuNanos() - server, all));
    add(perPod("nodes", fleet.usage().cpuNanos() - agent, all));
    return all;
  }

  private static Line perPod(String who, long cpuNanos, int pods) {
    return Line.of("CPU time per pod: " + who, "%.2f ms".formatted(cpuNanos / 1e6 / pods));
  }

  /** Returns how many pods run then. */
  private static int scaleAll(ApiClient client, PodCensus census, int replicas)
      throws IOException, InterruptedException {
    for (int i = 0; i < DEPLOYMENTS; i++) {
      scale(client, "load-" + i, replicas);
    }
    census.await(replicas * DEPLOYMENTS, ROLL_OUT_MAX);
    return replicas * DEPLOYMENTS;
  }

  private static void scale(ApiClient client, String name, int replicas) {
    var body = JsonNodeFactory.instance.objectNode();
    body.putObject("spec").put("replicas", replicas);
    client.patch(ResourceTypes.DEPLOYMENTS, new ObjectKey("default", name), Patch.merge(body));
  }

  /** Leases of all nodes, and nothing else; Java still compiles what is new to it the first time. */
  private void idle(String title, KubeCluster cluster, HollowNodes fleet) throws InterruptedException {
    time.pause(SETTLE);
    long server = cluster.target().usage().get().cpuNanos();
    long agent = fleet.usage().cpuNanos();
    time.pause(IDLE);
    add(share(title + ": server", cluster.target().usage().get().cpuNanos() - server));
    add(share(title + ": nodes", fleet.usage().cpuNanos() - agent));
  }

  private static Line share(String title, long cpuNanos) {
    return Line.of(title, "%.1f %% of a core".formatted(cpuNanos * 100.0 / IDLE.toNanos()));
  }

  private void add(Line line) {
    lines.add(line);
    progress.accept(String.join("  ", line.cells()));
  }
}

package dev.keelson.bench.kube;

import dev.keelson.base.time.Time;
import dev.keelson.bench.measure.Window;
import dev.keelson.bench.measure.Work;
import dev.keelson.bench.peer.Cluster;
import dev.keelson.bench.peer.Contestant;
import dev.keelson.bench.peer.ControlPlane;
import dev.keelson.bench.peer.HollowNodes;
import dev.keelson.bench.peer.IdleUsage;
import dev.keelson.bench.peer.KubeCluster;
import dev.keelson.bench.report.Comparison;
import dev.keelson.orchestrator.client.https.Kubeconfig;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Measures one server with many hollow nodes: at rest, while it is filled with pods, while they are replaced, and
 * through a restart.
 *
 * @param program keelson, for the hollow nodes
 * @param pods 0 to measure only the idle nodes
 * @param idle how long the nodes are left alone before and while they are measured
 * @param rolloutMax the time after which no more applications are created
 */
public record FleetBench(Path program, Path under, int nodes, int pods, Window idle, Duration rolloutMax, Time time,
    Consumer<String> progress) {
  /** Real nodes do not wait for each other's requests. */
  private static final String CONCURRENT = "--requests-in-flight=96";

  /** Runs the work, and observes the members meanwhile. */
  public interface Observer {
    void observe(Cluster members, Work work) throws IOException, InterruptedException;
  }

  public String method() {
    return """
        One server and %,d hollow nodes. Idle means after %d s without changes, for %d s. Then %,d pods are created in
        Deployments of 5, 30 and 250, half of which have a Service. Each node has a watch of its pods, and %d also watch
        all Nodes, Services and EndpointSlices. Up to %,d pods are deleted and replaced, %d a second. A pod's start
        counts from its creationTimestamp, which is rounded down to a second, until its node's watch shows it Running.
        At last the server is killed and restarted. A side that fails keeps the figures that it has reached.
        """.formatted(nodes, idle.warmUp().toSeconds(), idle.measured().toSeconds(), pods, AgentWatches.AGENTS,
        FleetRun.REPLACED_MAX, Churn.PODS_PER_SECOND);
  }

  public void run(Contestant side, Comparison results) throws IOException, InterruptedException {
    var name = side.serverName();
    try (var plane = side.startControlPlane(1, under, time)) {
      long began = time.monotonicNanos();
      try (var _ = HollowNodes.start(program, nodes, plane.kubeconfig(0), under, time, CONCURRENT)) {
        results.add(name, "nodes registered, s", time.secondsSince(began));
        measureIdle(plane, name, results);
        if (pods > 0) {
          try (var run = new FleetRun(this, plane, (title, value) -> results.add(name, title, value))) {
            run.measure();
          }
        }
      }
    }
  }

  private void measureIdle(ControlPlane plane, String name, Comparison results)
      throws IOException, InterruptedException {
    progress.accept("measuring " + name + " at rest");
    try (var silent = new SilentNodes(Kubeconfig.read(plane.kubeconfig(0)))) {
      var rest = IdleUsage.measure(plane.pids(0), under, idle, time);
      results.add(name, "idle nodes: % of a core", rest.cpuPercent());
      rest.diskMegabytesPerHour().ifPresent(rate -> results.add(name, "idle nodes: disk writes, MB per hour", rate));
      results.add(name, "idle nodes: private MB", rest.memory().privateBytes() / 1e6);
      results.add(name, "idle nodes: marked Unknown", silent.count());
    }
  }

  /** Lets the observer run the second half of the rollout, whose code has been compiled during the first. */
  public void profile(Observer observer) throws IOException, InterruptedException {
    var applications = FleetWorkload.of(pods);
    int half = applications.size() / 2;
    try (var cluster = KubeCluster.start(program, 1, under, time);
        var _ = HollowNodes.start(program, nodes, cluster.kubeconfig(0), under, time, CONCURRENT);
        var run = new FleetRun(this, cluster, (_, _) -> { })) {
      run.rollOut(applications.subList(0, half));
      observer.observe(cluster.members(), () -> run.rollOut(applications.subList(half, applications.size())));
    }
  }
}

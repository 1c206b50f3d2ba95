package dev.keelson.bench.kube;

import dev.keelson.bench.contest.Contest;
import dev.keelson.bench.peer.ControlPlane;
import dev.keelson.bench.peer.HollowNodes;
import dev.keelson.bench.peer.IdleUsage;
import dev.keelson.bench.peer.Memory;
import dev.keelson.bench.peer.ProcReading;
import dev.keelson.bench.report.Comparison;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.https.HttpsTransport;
import dev.keelson.orchestrator.client.https.Kubeconfig;
import dev.keelson.orchestrator.client.informer.Informer;
import java.io.IOException;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/** Measures each side's control plane: empty, and then with hollow nodes during three cumulative rollouts. */
public record Rollouts(Contest contest, int nodes, int pods) {
  private static final int ROLLOUTS = 3;
  private static final int DEPLOYMENTS = 10;
  private static final Duration ROLLOUT_TIMEOUT = Duration.ofMinutes(10);

  /** Time for the controllers to remove the taints of new nodes. */
  private static final Duration SETTLING = Duration.ofSeconds(5);

  private static final String RATE = "pods per second";
  private static final String CPU = "CPU for a pod, ms";
  private static final String EMPTY = "empty";
  private static final String FULL = "with pods";

  /** The number of pods is that of each rollout. */
  public Rollouts {
    if (pods % DEPLOYMENTS != 0) {
      throw new IllegalArgumentException("--pods must be a multiple of " + DEPLOYMENTS);
    }
  }

  public void run() throws IOException, InterruptedException {
    var plan = contest.plan();
    var results = contest.controlPlaneComparison();
    warmUpGenerator();
    for (var side : contest.sides().stream().filter(each -> each.server().isPresent()).toList()) {
      try (var plane = side.startControlPlane(1, plan.under(), contest.time())) {
        measureIdle(plane, side.serverName(), EMPTY, results);
        try (var _ = startNodes(plane, nodes)) {
          contest.time().pause(SETTLING);
          rollOut(plane, pods, side.serverName(), results);
          measureIdle(plane, side.serverName(), FULL, results);
        }
      }
    }
    contest.print("One control plane", """
        %,d hollow nodes, and %d rollouts of %,d pods, each until all pods are Running. The sides run one after the
        other, Kubernetes without its client rate limits. CPU and memory are those of store, API server, controllers
        and scheduler together. Idle means after %d s without changes, for %d s.
        """.formatted(nodes, ROLLOUTS, pods, plan.rest().warmUp().toSeconds(), plan.rest().measured().toSeconds()),
        results);
  }

  /** Warms up this JVM, whose compilers would otherwise slow down the side that is measured first. */
  private void warmUpGenerator() throws IOException, InterruptedException {
    contest.progress("warming up the load generator");
    try (var plane = contest.ours().startControlPlane(1, contest.plan().under(), contest.time());
        var _ = startNodes(plane, Math.ceilDiv(nodes, 5))) {
      rollOut(plane, Math.ceilDiv(pods, 5 * DEPLOYMENTS) * DEPLOYMENTS, "", new Comparison("", "", _ -> { }));
    }
  }

  private HollowNodes startNodes(ControlPlane plane, int count) throws IOException, InterruptedException {
    var program = contest.ours().server().orElseThrow().program();
    return HollowNodes.start(program, count, plane.kubeconfig(0), contest.plan().under(), contest.time());
  }

  private void rollOut(ControlPlane plane, int each, String side, Comparison results)
      throws IOException, InterruptedException {
    var time = contest.time();
    var census = new PodCounter(time, contest::progress);
    try (var transport = new HttpsTransport(Kubeconfig.read(plane.kubeconfig(0)), "bench");
        var informer = Informer.start(
            new RestClient(transport), ResourceTypes.PODS, Selection.of("default"), new SplittableRandom())) {
      var client = new RestClient(transport);
      informer.listen(census::changed);
      informer.synced().orTimeout(1, TimeUnit.MINUTES).join();
      for (int rollout = 1; rollout <= ROLLOUTS; rollout++) {
        long cpuBefore = ProcReading.cpuNanosOf(plane.pids(0));
        long rolloutBegan = time.monotonicNanos();
        for (int i = 0; i < DEPLOYMENTS; i++) {
          client.create(ResourceTypes.DEPLOYMENTS, "default",
              Manifests.deployment("load-" + rollout + "-" + i, each / DEPLOYMENTS));
        }
        census.await(rollout * each, ROLLOUT_TIMEOUT);
        double rate = each / time.secondsSince(rolloutBegan);
        results.add(side, RATE, rate);
        results.add(side, CPU, (ProcReading.cpuNanosOf(plane.pids(0)) - cpuBefore) / 1e6 / each);
        results.addDetail(side, RATE + " in rollout " + rollout, rate);
      }
      Memory.of(plane.pids(0)).addTo(results, side, "last rollout");
    }
  }

  private void measureIdle(ControlPlane plane, String side, String state, Comparison results)
      throws IOException, InterruptedException {
    contest.progress("measuring " + side + " at rest, " + state);
    var rest = IdleUsage.measure(plane.pids(0), contest.plan().under(), contest.plan().rest(), contest.time());
    var title = "idle, " + state;
    rest.memory().addTo(results, side, title);
    results.add(side, title + ": % of a core", rest.cpuPercent());
    rest.diskMegabytesPerHour()
        .ifPresent(written -> results.addDetail(side, title + ": disk writes, MB per hour", written));
  }
}

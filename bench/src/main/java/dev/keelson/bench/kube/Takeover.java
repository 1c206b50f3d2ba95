package dev.keelson.bench.kube;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.bench.contest.Contest;
import dev.keelson.bench.contest.Outage;
import dev.keelson.bench.peer.Contestant;
import dev.keelson.bench.peer.ControlPlane;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.https.HttpsTransport;
import dev.keelson.orchestrator.client.https.Kubeconfig;
import dev.keelson.orchestrator.client.informer.Informer;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;

/**
 * Measures how long controllers and scheduler are unavailable after their server has failed. Each of three servers
 * fails in turn, which hits every leader at least once, however the leaders are elected.
 */
public record Takeover(Contest contest) {
  private static final int SERVERS = 3;
  private static final Duration BETWEEN_ATTEMPTS = Duration.ofMillis(200);
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** Time for a restarted server to become a candidate. */
  private static final Duration SETTLING = Duration.ofSeconds(4);

  /** Seconds until a ReplicaSet has its pod, and until a pod has its node. */
  private record Delays(double controllers, double scheduler) {}

  public void run() throws IOException, InterruptedException {
    var results = contest.controlPlaneComparison();
    for (var side : contest.sides().stream().filter(each -> each.server().isPresent()).toList()) {
      for (var outage : Outage.of(contest, side)) {
        var all = failEach(side, outage);
        var controllers = "controllers after %s%s, s".formatted(outage.fault().title(), outage.condition());
        var scheduler = "scheduler after %s%s, s".formatted(outage.fault().title(), outage.condition());
        results.add(side.serverName(), controllers, all.stream().mapToDouble(Delays::controllers).max().orElseThrow());
        results.add(side.serverName(), scheduler, all.stream().mapToDouble(Delays::scheduler).max().orElseThrow());
      }
    }
    contest.print("Failover of controllers and scheduler", """
        All processes of one of three servers get the signal. The time ends when a new ReplicaSet has its pod, or a new
        pod its node. The worst of three faults, one for each server.""", results);
  }

  private List<Delays> failEach(Contestant side, Outage outage) throws IOException, InterruptedException {
    contest.progress("starting three servers of " + side.serverName());
    var all = new ArrayList<Delays>();
    try (var plane = side.startControlPlane(SERVERS, contest.plan().under(), contest.time())) {
      for (int server = 0; server < SERVERS; server++) {
        all.add(fail(plane, server, outage));
        contest.progress("%-18s %s of server %d%s: controllers %.2f s, scheduler %.2f s".formatted(side.serverName(),
            outage.fault().title(), server + 1, outage.condition(), all.getLast().controllers(),
            all.getLast().scheduler()));
        if (server < SERVERS - 1) {
          plane.restart(server);
        }
      }
    }
    return all;
  }

  private Delays fail(ControlPlane plane, int server, Outage outage) throws IOException, InterruptedException {
    try (var transport = new HttpsTransport(Kubeconfig.read(plane.kubeconfig((server + 1) % SERVERS)), "bench");
        var pods = Informer.start(
            new RestClient(transport), ResourceTypes.PODS, Selection.of("default"), new SplittableRandom())) {
      var client = new RestClient(transport);
      var node = new CompletableFuture<Boolean>();
      repeatUntil(node, () -> attempt(client, ResourceTypes.NODES, Manifests.node(), node));
      probe(client, pods, "before-" + server);
      contest.time().pause(SETTLING.plus(outage.calm()));
      outage.fault().inject(plane.pids(server));
      return probe(client, pods, "after-" + server);
    }
  }

  private Delays probe(ApiClient client, Informer pods, String name) throws IOException, InterruptedException {
    var time = contest.time();
    long began = time.monotonicNanos();
    var created = new CompletableFuture<Double>();
    var bound = new CompletableFuture<Double>();
    pods.listen((_, after) -> after.map(Pod::of).ifPresent(pod -> {
      if (pod.label("app").equals(name)) {
        created.complete(time.secondsSince(began));
      } else if (pod.name().equals(name) && !pod.spec().nodeName().isEmpty()) {
        bound.complete(time.secondsSince(began));
      }
    }));
    var hasReplicaSet = new CompletableFuture<Boolean>();
    var hasPod = new CompletableFuture<Boolean>();
    repeatUntil(CompletableFuture.allOf(created, bound), () -> {
      attempt(client, ResourceTypes.REPLICA_SETS, Manifests.deployment(name, 1), hasReplicaSet);
      attempt(client, ResourceTypes.PODS, Manifests.pod(name), hasPod);
    });
    return new Delays(created.join(), bound.join());
  }

  private void repeatUntil(CompletableFuture<?> done, Runnable step) throws IOException, InterruptedException {
    long began = contest.time().monotonicNanos();
    while (!done.isDone()) {
      if (contest.time().secondsSince(began) > TIMEOUT.toSeconds()) {
        throw new IOException("the control plane did not act within " + TIMEOUT.toSeconds() + " s");
      }
      step.run();
      contest.time().pause(BETWEEN_ATTEMPTS);
    }
  }

  /** Does not wait, because a write that was forwarded to a dead leader may hang for seconds. */
  private static void attempt(
      ApiClient client, ResourceType type, ObjectNode object, CompletableFuture<Boolean> exists) {
    if (exists.isDone()) {
      return;
    }
    Thread.ofVirtual().start(() -> {
      try {
        exists.complete(client.createIfAbsent(type, ApiObject.of(object).namespace(), object));
      } catch (Refusal | Unreachable notYet) {
        // The next attempt follows.
      }
    });
  }
}

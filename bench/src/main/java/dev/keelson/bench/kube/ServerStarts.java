package dev.keelson.bench.kube;

import dev.keelson.bench.contest.Contest;
import dev.keelson.bench.peer.Cluster;
import dev.keelson.bench.peer.Contestant;
import dev.keelson.bench.peer.KubeApiserver;
import dev.keelson.bench.peer.KubeCluster;
import dev.keelson.orchestrator.client.https.HttpsTransport;
import dev.keelson.orchestrator.client.https.Kubeconfig;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/** Measures the first start of a store and an API server, without Kubernetes' controller manager and scheduler. */
public record ServerStarts(Contest contest) {
  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  public void run() throws IOException, InterruptedException {
    var results = contest.controlPlaneComparison();
    var _ = seconds(contest.ours()); // warms up this JVM's client
    for (int round = 0; round < contest.plan().rounds(); round++) {
      for (var side : contest.sides(round)) {
        if (side.server().isPresent()) {
          results.add(side.serverName(), "first start to ready, s", seconds(side));
        }
      }
    }
    contest.print("A server's start", """
        From empty directories until `/readyz` succeeds, including the creation of keys. Kubernetes runs only etcd and
        kube-apiserver.""", results);
  }

  private double seconds(Contestant side) throws IOException, InterruptedException {
    var time = contest.time();
    var server = side.server().orElseThrow();
    long began = time.monotonicNanos();
    if (side.isKeelson()) {
      try (var cluster = KubeCluster.start(server.program(), 1, contest.plan().under(), time)) {
        return secondsUntilReady(cluster.kubeconfig(0), began);
      }
    }
    try (var store = Cluster.start(side.store(), 1, contest.plan().under(), time);
        var api = KubeApiserver.start(server, store, time)) {
      return secondsUntilReady(api.kubeconfig(), began);
    }
  }

  private double secondsUntilReady(Path kubeconfig, long began) throws IOException, InterruptedException {
    var time = contest.time();
    try (var client = new HttpsTransport(Kubeconfig.read(kubeconfig), "bench")) {
      Readyz.await(client, TIMEOUT, time);
      return time.secondsSince(began);
    }
  }
}

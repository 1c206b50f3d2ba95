package dev.keelson.bench.kube;

import dev.keelson.base.time.Time;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Transport;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.object.ObjectKey;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/**
 * Deletes 100 pods a second, which their ReplicaSets replace, and reads meanwhile. Each request has its own virtual
 * thread, and its latency counts from when it was due.
 */
final class Churn {
  static final int PODS_PER_SECOND = 100;
  private static final int DELETES_PER_GET = 5;
  private static final int DELETES_PER_LIST = 200;
  private static final int DIGITS = 3;

  /** Latencies in nanoseconds. */
  final Histogram writes = new ConcurrentHistogram(DIGITS);
  final Histogram gets = new ConcurrentHistogram(DIGITS);
  final Histogram lists = new ConcurrentHistogram(DIGITS);
  /** The number of failed requests, by method and cause. */
  final Map<String, Integer> failures = new ConcurrentSkipListMap<>();

  private final List<? extends Transport> clients;
  private final Time time;

  Churn(List<? extends Transport> clients, Time time) {
    this.clients = clients;
    this.time = time;
  }

  /** Returns when all requests have ended. */
  void run(List<ObjectKey> deleted, List<ObjectKey> kept) throws InterruptedException {
    long began = time.monotonicNanos();
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < deleted.size(); i++) {
        long due = began + Duration.ofSeconds(i).toNanos() / PODS_PER_SECOND;
        time.pause(Duration.ofNanos(Math.max(0, due - time.monotonicNanos())));
        var victim = deleted.get(i);
        var client = clients.get(i % clients.size());
        var other = kept.get(i % kept.size());
        threads.execute(() -> send(client, "DELETE", ResourceTypes.PODS.path(victim), due, writes));
        if (i % DELETES_PER_GET == 0) {
          threads.execute(() -> send(client, "GET", ResourceTypes.PODS.path(other), due, gets));
        }
        if (i % DELETES_PER_LIST == 0) {
          var path = "/api/v1/namespaces/" + other.namespace() + "/pods";
          threads.execute(() -> send(client, "GET", path, due, lists));
        }
      }
    }
  }

  private void send(Transport client, String method, String path, long due, Histogram times) {
    try {
      int status = client.send(new Transport.Request(method, path, "", new byte[0])).status();
      if (status >= 300) {
        failures.merge(method + ": status " + status, 1, Integer::sum);
      }
    } catch (Unreachable failed) {
      failures.merge(method + ": " + failed.getCause(), 1, Integer::sum);
    }
    times.recordValue(Math.max(0, time.monotonicNanos() - due));
  }
}

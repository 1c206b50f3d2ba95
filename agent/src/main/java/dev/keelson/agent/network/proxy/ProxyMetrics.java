package dev.keelson.agent.network.proxy;

import dev.keelson.agent.linux.tool.ToolFailure;
import dev.keelson.agent.metrics.Timer;
import dev.keelson.orchestrator.types.discovery.v1.EndpointSlice;
import dev.keelson.serving.metrics.Family;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * Measures the proxy's syncs, under kube-proxy's names. Only the proxy's worker calls {@link #measure}; the other
 * methods are thread-safe.
 */
final class ProxyMetrics {
  private static final String TRIGGER_TIME = "endpoints.kubernetes.io/last-change-trigger-time";

  /** Further changes are not measured while so many wait for a sync. */
  private static final int WAITING_MAX = 10_000;

  private final Timer syncs = new Timer("kubeproxy_sync_proxy_rules_duration_seconds",
      "Duration of writing the rules for Services.", Timer.exponential(0.001, 2, 15));
  private final Timer programming = new Timer("kubeproxy_network_programming_duration_seconds",
      "Time from a change of a pod or Service until this node has its rules.",
      List.of(0.25, 0.5, 1.0, 2.0, 3.0, 4.0, 5.0, 10.0, 15.0, 20.0, 30.0, 45.0, 60.0, 90.0, 120.0, 180.0, 300.0));
  private final Queue<Instant> waiting = new LinkedBlockingQueue<>(WAITING_MAX);
  private final InstantSource clock;
  private final Instant startedAt;
  private volatile Instant lastSync = Instant.EPOCH;

  interface Sync {
    void run() throws ToolFailure, InterruptedException;
  }

  ProxyMetrics(InstantSource clock) {
    this.clock = clock;
    this.startedAt = clock.instant();
  }

  /** A change from before the agent's start would measure how long the agent was down, and is left out. */
  void sliceChanged(Optional<EndpointSlice> before, Optional<EndpointSlice> after) {
    after.filter(slice -> !slice.metadata().labels().containsKey("service.kubernetes.io/headless"))
        .flatMap(ProxyMetrics::triggerTime)
        .filter(time -> time.isAfter(startedAt) && !before.flatMap(ProxyMetrics::triggerTime).equals(Optional.of(time)))
        .ifPresent(waiting::offer);
  }

  private static Optional<Instant> triggerTime(EndpointSlice slice) {
    try {
      return slice.metadata().annotations().find(TRIGGER_TIME).map(Instant::parse);
    } catch (DateTimeParseException _) {
      return Optional.empty();
    }
  }

  /** Changes that arrive during a sync, or whose sync fails, wait for the next one. */
  void measure(Sync sync) throws ToolFailure, InterruptedException {
    int included = waiting.size();
    try (var _ = syncs.start(clock)) {
      sync.run();
    }
    var now = clock.instant();
    lastSync = now;
    for (int i = 0; i < included; i++) {
      var latency = Duration.between(waiting.remove(), now);
      programming.of().add(latency.isNegative() ? Duration.ZERO : latency); // The clocks of machines differ.
    }
  }

  List<Family> families() {
    return List.of(syncs.family(), programming.family(),
        Family.gauge("kubeproxy_sync_proxy_rules_last_timestamp_seconds", "When the rules were last written.",
            () -> lastSync.toEpochMilli() / 1000.0));
  }
}

package dev.keelson.orchestrator.metrics;

import dev.keelson.serving.metrics.Durations;
import dev.keelson.serving.metrics.Family;
import dev.keelson.serving.metrics.Family.Kind;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;

/** Metrics of the requests that a process sends to the API server. Thread-safe. */
public final class ClientMetrics {
  /** The status of a request that got no response. */
  public static final int FAILED = 0;

  private final Map<Outcome, LongAdder> counts = new ConcurrentHashMap<>();
  private final Map<String, Durations> durations = new ConcurrentHashMap<>();

  private record Outcome(String method, int status) {
    Map<String, String> labels() {
      return Map.of("method", method, "code", status == FAILED ? "<error>" : String.valueOf(status));
    }
  }

  public void recordRequest(String method, int status, Duration took) {
    counts.computeIfAbsent(new Outcome(method, status), _ -> new LongAdder()).increment();
    durations.computeIfAbsent(method, _ -> new Durations(Buckets.CLIENT_REQUEST)).add(took);
  }

  public List<Family> families() {
    return List.of(
        Family.labelled("rest_client_requests_total", Kind.COUNTER, "Requests to the API server, by method and status.",
            () -> counts.entrySet().stream()
                .collect(Collectors.toMap(entry -> entry.getKey().labels(), entry -> entry.getValue().doubleValue()))),
        Family.durations("rest_client_request_duration_seconds",
            "Latency of requests to the API server; for a watch, until it starts.",
            () -> durations.entrySet().stream()
                .collect(Collectors.toMap(entry -> Map.of("verb", entry.getKey()), Map.Entry::getValue))));
  }
}

package dev.keelson.orchestrator.server.metrics;

import dev.keelson.orchestrator.request.RequestInfo;
import dev.keelson.serving.metrics.Durations;
import dev.keelson.serving.metrics.Family;
import dev.keelson.serving.metrics.Family.Kind;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;

/** Counts and times requests. Thread-safe. */
public final class RequestMetrics {
  /** kube-apiserver's buckets. */
  private static final List<Double> BOUNDS_SECONDS = List.of(0.005, 0.025, 0.05, 0.1, 0.2, 0.4, 0.6, 0.8, 1.0, 1.25,
      1.5, 2.0, 3.0, 4.0, 5.0, 6.0, 8.0, 10.0, 15.0, 20.0, 30.0, 45.0, 60.0);

  private record ResponseKey(Series series, int code) {}

  private final Predicate<RequestInfo> known;
  private final Map<ResponseKey, LongAdder> responses = new ConcurrentHashMap<>();
  private final Map<Series, Durations> durations = new ConcurrentHashMap<>();
  private final Map<Series, Durations> sliDurations = new ConcurrentHashMap<>();
  private final Map<ResponseKey, LongAdder> terminated = new ConcurrentHashMap<>();
  private final Map<Series, LongAdder> longRunning = new ConcurrentHashMap<>();

  /** Counts only the requests that {@code known} accepts: those for a resource and verb that are served. */
  public RequestMetrics(Predicate<RequestInfo> known) {
    this.known = known;
  }

  /**
   * Records a completed request.
   *
   * @param own its duration without the waits in queues and for webhooks; empty for watches and streams
   */
  public void ended(RequestInfo info, boolean isApply, int code, Duration took, Optional<Duration> own) {
    if (!known.test(info)) {
      return;
    }
    var series = Series.of(info, isApply);
    responses.computeIfAbsent(new ResponseKey(series, code), _ -> new LongAdder()).increment();
    durations.computeIfAbsent(series, _ -> new Durations(BOUNDS_SECONDS)).add(took);
    own.ifPresent(time -> sliDurations.computeIfAbsent(series, _ -> new Durations(BOUNDS_SECONDS)).add(time));
  }

  /** Records a request that the server rejected because of overload, or that timed out. */
  public void terminated(RequestInfo info, int code) {
    if (known.test(info)) {
      terminated.computeIfAbsent(new ResponseKey(Series.of(info, false), code), _ -> new LongAdder()).increment();
    }
  }

  /** Records the start of a watch or stream, and returns the action that records its end. */
  public Runnable startLongRunning(RequestInfo info) {
    if (!known.test(info)) {
      return () -> {};
    }
    var count = longRunning.computeIfAbsent(Series.of(info, false), _ -> new LongAdder());
    count.increment();
    return count::decrement;
  }

  public List<Family> families() {
    return List.of(
        Family.labelled("apiserver_request_total", Kind.COUNTER,
            "[STABLE] Counter of apiserver requests broken out for each verb, dry run value, group, version,"
                + " resource, scope, component, and HTTP response code.", () -> totals(responses)),
        Family.labelled("apiserver_request_terminations_total", Kind.COUNTER,
            "Requests that were rejected because of overload, or that timed out.", () -> totals(terminated)),
        Family.durations("apiserver_request_duration_seconds",
            "[STABLE] Response latency distribution in seconds for each verb, dry run value, group, version,"
                + " resource, subresource, scope and component.", () -> durations(durations)),
        Family.durations("apiserver_request_sli_duration_seconds",
            "Response latency without the time in queues and in admission webhooks.", () -> durations(sliDurations)),
        Family.labelled("apiserver_longrunning_requests", Kind.GAUGE,
            "[STABLE] Gauge of all active long-running apiserver requests broken out by verb, group, version,"
                + " resource, scope and component.", this::longRunning));
  }

  private static Map<Map<String, String>, Double> totals(Map<ResponseKey, LongAdder> counts) {
    var totals = new HashMap<Map<String, String>, Double>();
    counts.forEach((key, count) ->
        totals.put(key.series().labels(Optional.of(key.code())), count.doubleValue()));
    return totals;
  }

  private static Map<Map<String, String>, Durations> durations(Map<Series, Durations> all) {
    var now = new HashMap<Map<String, String>, Durations>();
    all.forEach((series, measured) -> now.put(series.labels(Optional.empty()), measured));
    return now;
  }

  private Map<Map<String, String>, Double> longRunning() {
    var now = new HashMap<Map<String, String>, Double>();
    longRunning.forEach((series, count) -> now.put(series.labels(Optional.empty()), count.doubleValue()));
    return now;
  }
}

package dev.keelson.orchestrator.metrics;

import dev.keelson.serving.metrics.Durations;
import dev.keelson.serving.metrics.Family;
import dev.keelson.serving.metrics.Family.Kind;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Metrics of the scheduler. The scheduler's thread writes, any thread reads. */
public final class SchedulerMetrics {
  private static final List<String> QUEUES = List.of("active", "backoff", "unschedulable");
  private static final int ATTEMPTS_MAX = 15;

  private final Map<Attempt, Durations> attempts = new ConcurrentHashMap<>();
  private final Map<Attempt, Long> counts = new ConcurrentHashMap<>();
  private final Map<Map<String, String>, Durations> decisions = new ConcurrentHashMap<>();
  private final Map<Map<String, String>, Durations> pods = new ConcurrentHashMap<>();
  private volatile List<Integer> pending = List.of();

  private record Attempt(String profile, Result result) {
    Map<String, String> labels() {
      return Map.of("profile", profile, "result", result.name().toLowerCase(Locale.ROOT));
    }
  }

  /** How an attempt to find a node ended. */
  public enum Result {
    SCHEDULED,
    UNSCHEDULABLE,
    ERROR
  }

  /** Sets the sizes of the active, backoff and unschedulable queues, in that order. */
  public void setQueueSizes(List<Integer> current) {
    pending = current;
  }

  public void clearQueueSizes() {
    pending = List.of();
  }

  public void recordAttempt(String profile, Result result, Duration took) {
    var attempt = new Attempt(profile, result);
    counts.merge(attempt, 1L, Long::sum);
    attempts.computeIfAbsent(attempt, _ -> new Durations(Buckets.SCHEDULING_ATTEMPT)).add(took);
  }

  /** Records the time that filters and scores took for a pod. */
  public void recordAlgorithmTime(Duration took) {
    decisions.computeIfAbsent(Map.of(), _ -> new Durations(Buckets.SCHEDULING_ATTEMPT)).add(took);
  }

  /** Records the time from a pod's entry into the queue to its binding. */
  public void recordBinding(int tries, Duration took) {
    var label = tries < ATTEMPTS_MAX ? String.valueOf(tries) : ATTEMPTS_MAX + "+";
    pods.computeIfAbsent(Map.of("attempts", label), _ -> new Durations(Buckets.POD_SCHEDULING)).add(took);
  }

  List<Family> families() {
    return List.of(pending(), attempts(), durations(),
        Family.durations("scheduler_scheduling_algorithm_duration_seconds",
            "Time that filters and scores take for a pod.", () -> decisions),
        Family.durations("scheduler_pod_scheduling_sli_duration_seconds",
            "Time from a pod's entry into the queue to its binding, by number of attempts.", () -> pods));
  }

  private Family pending() {
    return Family.labelled("scheduler_pending_pods", Kind.GAUGE,
        "Number of pending pods, by queue: active, backoff or unschedulable.", () -> {
          var current = pending;
          var sizes = new HashMap<Map<String, String>, Double>();
          for (int i = 0; i < current.size(); i++) {
            sizes.put(Map.of("queue", QUEUES.get(i)), current.get(i).doubleValue());
          }
          return sizes;
        });
  }

  private Family attempts() {
    return Family.labelled("scheduler_schedule_attempts_total", Kind.COUNTER,
        "Number of attempts to schedule pods, by result.", () -> {
          var totals = new HashMap<Map<String, String>, Double>();
          counts.forEach((attempt, count) -> totals.put(attempt.labels(), count.doubleValue()));
          return totals;
        });
  }

  private Family durations() {
    return Family.durations("scheduler_scheduling_attempt_duration_seconds",
        "Duration of a scheduling attempt in seconds, excluding the binding.", () -> {
          var current = new HashMap<Map<String, String>, Durations>();
          attempts.forEach((attempt, durations) -> current.put(attempt.labels(), durations));
          return current;
        });
  }
}

package dev.keelson.orchestrator.metrics;

import dev.keelson.serving.metrics.Durations;
import dev.keelson.serving.metrics.Family;
import dev.keelson.serving.metrics.Family.Kind;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Metrics of the controllers and scheduler of one process. Thread-safe. */
public final class WorkMetrics {
  private final Map<String, QueueMetrics> queues = new ConcurrentSkipListMap<>();
  private final SchedulerMetrics scheduler = new SchedulerMetrics();
  private final ClientMetrics client = new ClientMetrics();
  private final List<Family> added = new CopyOnWriteArrayList<>();

  /** Adds the metrics of components that start after the API is served. */
  public void add(List<Family> families) {
    added.addAll(families);
  }

  public List<Family> added() {
    return List.copyOf(added);
  }

  public QueueMetrics queue(String name) {
    return queues.computeIfAbsent(name, _ -> new QueueMetrics());
  }

  public SchedulerMetrics scheduler() {
    return scheduler;
  }

  public ClientMetrics client() {
    return client;
  }

  /** Returns the metrics, named as in client-go and kube-scheduler. */
  public List<Family> families() {
    return Stream.of(queueFamilies(), scheduler.families(), client.families(), List.of(BuildInfo.family()))
        .flatMap(List::stream).toList();
  }

  private List<Family> queueFamilies() {
    return List.of(
        perQueue("workqueue_depth", Kind.GAUGE, "Current depth of the work queue.", QueueMetrics::depth),
        perQueue("workqueue_adds_total", Kind.COUNTER, "Total number of keys added to the"
            + " queue.", queue -> queue.adds.sum()),
        perQueue("workqueue_retries_total", Kind.COUNTER, "Total number of keys requeued with a delay.",
            queue -> queue.retries.sum()),
        perQueue("workqueue_unfinished_work_seconds", Kind.GAUGE,
            "Total seconds of work in progress. A value that keeps growing indicates a stuck worker.",
            QueueMetrics::unfinishedSeconds),
        perQueue("workqueue_longest_running_processor_seconds", Kind.GAUGE,
            "Seconds that the longest-running worker has spent on its current key.", QueueMetrics::longestSeconds),
        durations("workqueue_queue_duration_seconds", "Seconds that a key waits in the queue.", queue -> queue.waiting),
        durations("workqueue_work_duration_seconds", "Seconds that processing a key takes.", queue -> queue.working));
  }

  private Family perQueue(String name, Kind kind, String help, ToDoubleFunction<QueueMetrics> value) {
    return Family.labelled(name, kind, help, () -> byQueueName(value::applyAsDouble));
  }

  private Family durations(String name, String help, Function<QueueMetrics, Durations> value) {
    return Family.durations(name, help, () -> byQueueName(value));
  }

  private <T> Map<Map<String, String>, T> byQueueName(Function<QueueMetrics, T> value) {
    return queues.entrySet().stream()
        .collect(Collectors.toMap(entry -> Map.of("name", entry.getKey()), entry -> value.apply(entry.getValue())));
  }
}

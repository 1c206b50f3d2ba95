package dev.keelson.orchestrator.metrics;

import dev.keelson.orchestrator.client.queue.QueueObserver;
import dev.keelson.orchestrator.client.queue.WorkQueue;
import dev.keelson.serving.metrics.Durations;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;

/**
 * Metrics of one work queue. They outlive the queue, because a process that is elected leader again creates a new one.
 * Thread-safe.
 */
public final class QueueMetrics implements QueueObserver {
  final LongAdder adds = new LongAdder();
  final LongAdder retries = new LongAdder();
  final Durations waiting = new Durations(Buckets.QUEUE);
  final Durations working = new Durations(Buckets.QUEUE);
  private volatile Optional<WorkQueue<?>> queue = Optional.empty();

  QueueMetrics() {}

  /** Sets the queue that the gauges read. */
  public void attach(WorkQueue<?> current) {
    queue = Optional.of(current);
  }

  /** Detaches the queue. Call it when the queue is closed. */
  public void detach() {
    queue = Optional.empty();
  }

  double depth() {
    return queue.map(WorkQueue::depth).orElse(0);
  }

  double unfinishedSeconds() {
    return unfinished().stream().mapToDouble(Buckets::seconds).sum();
  }

  double longestSeconds() {
    return unfinished().stream().mapToDouble(Buckets::seconds).max().orElse(0);
  }

  private List<Duration> unfinished() {
    return queue.map(WorkQueue::unfinished).orElse(List.of());
  }

  @Override
  public void added() {
    adds.increment();
  }

  @Override
  public void delayed() {
    retries.increment();
  }

  @Override
  public void taken(Duration waited) {
    waiting.add(waited);
  }

  @Override
  public void done(Duration worked) {
    working.add(worked);
  }
}

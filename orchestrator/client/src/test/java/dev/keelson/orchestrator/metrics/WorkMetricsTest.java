package dev.keelson.orchestrator.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.base.time.Backoff;
import dev.keelson.orchestrator.client.queue.WorkQueue;
import dev.keelson.orchestrator.metrics.SchedulerMetrics.Result;
import dev.keelson.serving.metrics.Registry;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class WorkMetricsTest {
  private final WorkMetrics metrics = new WorkMetrics();
  private Instant now = Instant.EPOCH;

  @Test
  void a_queue_tells_what_waits_and_how_long_work_takes() throws InterruptedException {
    var observed = metrics.queue("job");
    try (var queue = new WorkQueue<String>(() -> now, Backoff.DEFAULT, observed)) {
      observed.attach(queue);
      queue.add("a");
      queue.add("a");
      queue.add("b");
      pass(2);
      queue.take();
      queue.add("a"); // wanted once more while it is worked on
      pass(3);
      assertEquals(List.of("adds_total 3", "depth 1", "longest_running_processor_seconds 3",
          "queue_duration_seconds_count 1", "queue_duration_seconds_sum 2", "retries_total 0",
          "unfinished_work_seconds 3", "work_duration_seconds_count 0", "work_duration_seconds_sum 0"), figures());
      queue.done("a");
      queue.addAfterFailure("c");
      assertEquals(List.of("adds_total 3", "depth 2", "longest_running_processor_seconds 0",
          "queue_duration_seconds_count 1", "queue_duration_seconds_sum 2", "retries_total 1",
          "unfinished_work_seconds 0", "work_duration_seconds_count 1", "work_duration_seconds_sum 3"), figures());
    }
    observed.detach();
    assertEquals("depth 0", figures().get(1), "who is no longer elected has nothing to do");
  }

  @Test
  void a_scheduler_that_does_not_run_here_has_no_figures() {
    assertEquals(List.of(), lines("scheduler_").toList());
    metrics.scheduler().setQueueSizes(List.of(1, 0, 2));
    metrics.scheduler().recordAttempt("default-scheduler", Result.SCHEDULED, Duration.ofSeconds(1));
    assertEquals(List.of(
        "scheduler_pending_pods{queue=\"active\"} 1",
        "scheduler_pending_pods{queue=\"backoff\"} 0",
        "scheduler_pending_pods{queue=\"unschedulable\"} 2",
        "scheduler_schedule_attempts_total{profile=\"default-scheduler\",result=\"scheduled\"} 1",
        "scheduler_scheduling_attempt_duration_seconds_count{profile=\"default-scheduler\",result=\"scheduled\"} 1",
        "scheduler_scheduling_attempt_duration_seconds_sum{profile=\"default-scheduler\",result=\"scheduled\"} 1"),
        lines("scheduler_").toList());
  }

  private void pass(long seconds) {
    now = now.plusSeconds(seconds);
  }

  private List<String> figures() {
    return lines("workqueue_")
        .map(line -> line.replace("{name=\"job\"}", "").substring("workqueue_".length())).toList();
  }

  private Stream<String> lines(String prefix) {
    return new String(new Registry(metrics.families()).render(), StandardCharsets.UTF_8).lines()
        .filter(line -> line.startsWith(prefix) && !line.contains("_bucket")).sorted();
  }
}

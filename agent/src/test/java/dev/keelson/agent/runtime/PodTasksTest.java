package dev.keelson.agent.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.agent.metrics.PodMetrics;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

/** The test runs each task that was given a thread, so the order is deterministic. */
final class PodTasksTest {
  private final Queue<Runnable> started = new ArrayDeque<>();
  private final List<Throwable> faults = new ArrayList<>();
  private final List<String> done = new ArrayList<>();
  private final PodThreads threads = new PodThreads(started::add, faults::add);
  private final PodTasks tasks = new PodTasks(threads, new PodMetrics(() -> Instant.EPOCH));

  private void runStarted() {
    while (!started.isEmpty()) {
      started.remove().run();
    }
  }

  @Test
  void tasks_run_one_after_another_also_after_an_exception() {
    tasks.enqueue(() -> done.add("first"));
    tasks.enqueue(() -> {
      throw new IllegalStateException("a bug");
    });
    tasks.enqueue(() -> done.add("last"));
    assertEquals(1, started.size());
    assertFalse(tasks.isIdle());
    runStarted();
    assertEquals(List.of("first", "last"), done);
    assertEquals(List.of(), faults);
    assertTrue(tasks.isIdle());
  }

  @Test
  void an_error_makes_the_agent_exit() {
    var error = new NoClassDefFoundError("a missing class");
    tasks.enqueue(() -> {
      throw error;
    });
    runStarted();
    assertEquals(List.of(error), faults);
  }

  @Test
  void a_pod_that_comes_and_goes_during_a_slow_task_is_removed_once_and_then_started() {
    tasks.enqueue(() -> done.add("slow"));
    for (int i = 0; i < 1_000; i++) {
      int round = i;
      tasks.enqueueRemoval(() -> done.add("remove " + round));
      tasks.enqueue(() -> done.add("create " + round));
    }
    runStarted();
    assertEquals(List.of("slow", "remove 0", "create 999"), done);
  }

  @Test
  void a_removal_that_has_begun_does_not_replace_a_later_one() {
    tasks.enqueueRemoval(() -> done.add("first"));
    tasks.enqueueRemoval(() -> done.add("second"));
    runStarted();
    assertEquals(List.of("first", "second"), done);
  }

  @Test
  void a_periodic_check_is_skipped_while_the_same_one_runs() {
    List.of("a", "a", "b").forEach(key -> threads.startUnlessRunning(key, () -> done.add(key)));
    runStarted();
    threads.startUnlessRunning("a", () -> done.add("a again"));
    runStarted();
    assertEquals(List.of("a", "b", "a again"), done);
  }
}

package dev.keelson.agent.runtime;

import dev.keelson.agent.metrics.PodMetrics;
import dev.keelson.agent.runtime.PodThreads.Work;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Runs the tasks of one pod in order: each starts when the previous one has finished. Thread-safe.
 *
 * <p>The queue is bounded by the size of the pod: the state machine waits for the result of a task before it asks for
 * another one for the same container or sandbox. A static pod that comes back with the same uid shares the queue with
 * its predecessor, and {@link #enqueueRemoval} keeps it from growing.
 */
final class PodTasks {
  private record Task(Work work, boolean removal) {}

  private final PodThreads threads;
  private final PodMetrics metrics;
  private final Queue<Task> waiting = new ArrayDeque<>();
  private boolean busy;

  PodTasks(PodThreads threads, PodMetrics metrics) {
    this.metrics = metrics;
    this.threads = threads;
  }

  synchronized void enqueue(Work work) {
    add(new Task(work, false));
  }

  /**
   * Adds the task that removes everything of the pod, in place of the waiting tasks, whose results it would only undo.
   * If an earlier removal is still waiting, nothing has run since, and that one is enough.
   */
  synchronized void enqueueRemoval(Work work) {
    waiting.removeIf(task -> !task.removal());
    if (waiting.isEmpty()) {
      add(new Task(work, true));
    }
  }

  synchronized boolean isIdle() {
    return !busy;
  }

  private void add(Task task) {
    waiting.add(task);
    if (!busy) {
      startNext();
    }
  }

  private synchronized void startNext() {
    var next = waiting.poll();
    busy = next != null;
    if (next != null) {
      threads.start(() -> run(next), this::startNext);
    }
  }

  private void run(Task task) throws InterruptedException {
    try (var _ = metrics.task(task.removal() ? "kill" : "sync")) {
      task.work().run();
    }
  }
}

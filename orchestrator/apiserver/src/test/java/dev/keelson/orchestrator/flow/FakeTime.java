package dev.keelson.orchestrator.flow;

import java.time.Duration;
import java.util.Comparator;
import java.util.PriorityQueue;

/** A clock that moves when the test says so, and runs the tasks that become due. */
final class FakeTime implements FlowClock {
  private final PriorityQueue<Task> tasks = new PriorityQueue<>(Comparator.comparingLong(Task::due));
  private long now;

  private record Task(long due, Runnable action) {}

  @Override
  public long nanos() {
    return now;
  }

  @Override
  public Runnable after(long nanos, Runnable action) {
    var task = new Task(now + nanos, action);
    tasks.add(task);
    return () -> tasks.remove(task);
  }

  void pass(long nanos) {
    long end = now + nanos;
    while (!tasks.isEmpty() && tasks.element().due() <= end) {
      var task = tasks.remove();
      now = task.due();
      task.action().run();
    }
    now = end;
  }

  void passMillis(long millis) {
    pass(Duration.ofMillis(millis).toNanos());
  }

  boolean isIdle() {
    return tasks.isEmpty();
  }
}

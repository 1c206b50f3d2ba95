package dev.keelson.base.worker;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** Counts what the workers with one name have done since the process started. Any thread. */
public final class WorkerMetrics {
  private static final Map<String, WorkerMetrics> BY_NAME = new ConcurrentHashMap<>();

  private final AtomicLong workers = new AtomicLong();
  private final AtomicLong runs = new AtomicLong();
  private final AtomicLong failures = new AtomicLong();
  private final AtomicLong runNanos = new AtomicLong();

  private WorkerMetrics() {}

  static WorkerMetrics named(String name) {
    return BY_NAME.computeIfAbsent(name, _ -> new WorkerMetrics());
  }

  public static Map<String, WorkerMetrics> byName() {
    return Map.copyOf(BY_NAME);
  }

  /** The number of workers that have started and not ended. */
  public long workers() {
    return workers.get();
  }

  /** The number of finished runs of tasks, posted messages and timers. */
  public long runs() {
    return runs.get();
  }

  public long failures() {
    return failures.get();
  }

  public double runSeconds() {
    return runNanos.get() / 1e9;
  }

  void started() {
    workers.incrementAndGet();
  }

  void ended() {
    workers.decrementAndGet();
  }

  void ran(long nanos) {
    runs.incrementAndGet();
    runNanos.addAndGet(nanos);
  }

  void failed() {
    failures.incrementAndGet();
  }
}

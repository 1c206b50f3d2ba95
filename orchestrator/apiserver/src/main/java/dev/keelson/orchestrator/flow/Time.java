package dev.keelson.orchestrator.flow;

/** A monotonic clock with a timer. */
public interface Time {
  /** Never negative. */
  long nanos();

  /** Runs a short task later, on another thread. Returns what cancels it. */
  Runnable after(long nanos, Runnable task);
}

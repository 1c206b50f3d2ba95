package dev.keelson.orchestrator.flow;

/** A monotonic clock with a timer. */
public interface FlowClock {
  /** Returns the monotonic time, which is never negative. */
  long nanos();

  /** Runs a short task later, on another thread. Returns an action that cancels it. */
  Runnable after(long nanos, Runnable task);
}

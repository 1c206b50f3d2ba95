package dev.keelson.agent.pod.probe;

import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;

/** Schedules the work of a {@link Prober}: an owner thread runs tasks and timers, and other threads run probes. */
interface ProbeLoop extends AutoCloseable {
  Instant now();

  /** Runs a task on the owner's thread, as soon as it is free. */
  void post(Runnable task);

  /** Runs a task on the owner's thread after a delay. */
  Pending after(Duration delay, Runnable task);

  /** Executes a probe on another thread, and passes the result to {@code onResult} on the owner's thread. */
  Pending execute(ProbeHandler handler, Consumer<ProbeResult> onResult);

  @Override
  void close();

  /** A scheduled task or a running probe. */
  @FunctionalInterface
  interface Pending {
    /** Cancels the probe and interrupts a thread that waits for its result. */
    void cancel();
  }
}

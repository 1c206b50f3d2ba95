package dev.keelson.agent.pod.probe;

import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;

/** The threads of a {@link Prober}: one that owns its state and keeps the time, and others that wait for results. */
interface ProbeLoop extends AutoCloseable {
  Instant now();

  /** Does something on the owner's thread, as soon as it is free. */
  void post(Runnable task);

  /** Does something on the owner's thread, later. */
  Pending after(Duration delay, Runnable task);

  /** Executes a probe on another thread, and passes the result to {@code onResult} on the owner's thread. */
  Pending ask(ProbeHandler handler, Consumer<ProbeResult> onResult);

  @Override
  void close();

  /** What is still to come. */
  @FunctionalInterface
  interface Pending {
    /** Cancels the probe and interrupts a thread that waits for its result. */
    void cancel();
  }
}

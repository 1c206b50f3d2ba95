package dev.keelson.orchestrator.audit.sink;

import java.time.Duration;

/** How events reach a backend: {@code --audit-log-*} or {@code --audit-webhook-*}. */
public record SinkSettings(Mode mode, Batching batching, Truncation truncation) {
  /** Whether requests wait for the backend. */
  public enum Mode {
    BATCH,
    BLOCKING,
    /** Also rejects a request whose first event was not stored. */
    BLOCKING_STRICT
  }

  /**
   * The queue of {@link Mode#BATCH}.
   *
   * @param bufferSize the most events that may wait
   * @param maxSize the most events in one batch
   * @param maxWait how long to wait for a batch to fill
   */
  public record Batching(int bufferSize, int maxSize, Duration maxWait, Throttling throttling) {
    /** Sends what is waiting, as soon as the backend is free. */
    public static final Batching IMMEDIATE = new Batching(10_000, 400, Duration.ZERO, new Throttling(false, 10, 15));
  }

  /** Limits the batches per second. */
  public record Throttling(boolean enabled, double qps, int burst) {}

  /** Limits the sizes of events and batches, in bytes. */
  public record Truncation(boolean enabled, int eventBytes, int batchBytes) {
    public static final Truncation OFF = new Truncation(false, 100 << 10, 10 << 20);
  }
}

package dev.keelson.orchestrator.controller;

import java.time.Duration;

/** Whether and when a key is processed again. */
public sealed interface Outcome {
  Outcome SETTLED = new Settled();

  static Outcome checkAgainAfter(Duration delay) {
    return new CheckAgainAfter(delay);
  }

  /** The key is not processed again until a watch enqueues it. */
  record Settled() implements Outcome {}

  /** The key is processed again after the delay, or earlier if a watch enqueues it. */
  record CheckAgainAfter(Duration delay) implements Outcome {}

  /** Reconciliation failed, and is retried with exponential backoff. */
  record RetryWithBackoff(RuntimeException cause) implements Outcome {}
}

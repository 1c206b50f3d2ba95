package dev.keelson.base.worker;

import java.time.Duration;

/** When a {@link Task} runs again. {@link Worker#wake} can always bring that forward. */
public sealed interface Next {
  /** Runs again after a delay, which counts from the end of this run. */
  record After(Duration delay) implements Next {}

  /** Runs again when the worker is woken. */
  record Idle() implements Next {}

  /** Runs again after the worker's backoff. Unlike an exception, this is not logged. */
  record Retry() implements Next {}

  /** Ends the worker. */
  record Done() implements Next {}

  static Next now() {
    return new After(Duration.ZERO);
  }

  static Next after(Duration delay) {
    return new After(delay);
  }

  static Next idle() {
    return new Idle();
  }

  static Next retry() {
    return new Retry();
  }

  static Next done() {
    return new Done();
  }
}

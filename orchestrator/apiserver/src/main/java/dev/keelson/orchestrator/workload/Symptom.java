package dev.keelson.orchestrator.workload;

import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;

/** Why one version of an object is not ready. It holds deadlines, not a state, so it can be cached. */
record Symptom(String reason, String message, Instant failsAt, Instant expiresAt) {
  /** How long a failed Job or pod is reported, since it stays until somebody deletes it. */
  static final Duration FAILURE_RETENTION = Duration.ofDays(1);

  static Symptom failing(String reason, String message) {
    return new Symptom(reason, message, Instant.MIN, Instant.MAX);
  }

  static Symptom progressing(String reason, String message) {
    return new Symptom(reason, message, Instant.MAX, Instant.MAX);
  }

  Symptom failingAfter(String time, Duration grace) {
    return new Symptom(reason, message, instant(time).plus(grace), expiresAt);
  }

  Symptom expiringAfter(String time, Duration retention) {
    return new Symptom(reason, message, failsAt, instant(time).plus(retention));
  }

  /** Returns a failure with the reason and message of a condition or status; the reason defaults to "Failed". */
  static Symptom failed(String reason, String message) {
    return failing(reason.isEmpty() ? "Failed" : reason, message);
  }

  /** Unlike the getters of views, this reads years after 9999, which 0.1.0 wrote for a long grace period. */
  private static Instant instant(String time) {
    try {
      return Instant.parse(time);
    } catch (DateTimeParseException absent) {
      return Instant.EPOCH;
    }
  }
}

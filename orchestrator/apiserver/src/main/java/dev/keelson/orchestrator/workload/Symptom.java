package dev.keelson.orchestrator.workload;

import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;

/**
 * Why one version of an object is not ready. It holds times instead of a verdict, so it stays true as time passes.
 *
 * @param failsAt until then, this is normal progress
 * @param expiresAt from then on, it is of no interest
 */
record Symptom(String reason, String message, Instant failsAt, Instant expiresAt) {
  /** Jobs and pods that have failed stay until somebody deletes them. */
  static final Duration FAILURE_SHOWN = Duration.ofDays(1);

  static Symptom failing(String reason, String message) {
    return new Symptom(reason, message, Instant.MIN, Instant.MAX);
  }

  static Symptom progressing(String reason, String message) {
    return new Symptom(reason, message, Instant.MAX, Instant.MAX);
  }

  Symptom after(String time, Duration patience) {
    return new Symptom(reason, message, instant(time).plus(patience), expiresAt);
  }

  Symptom until(String time, Duration shown) {
    return new Symptom(reason, message, failsAt, instant(time).plus(shown));
  }

  /** With the reason and the message of a condition or a status. */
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

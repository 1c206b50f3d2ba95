package dev.keelson.orchestrator.workload;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;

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

  /** With the reason and the message of a condition or a status. */
  static Symptom failing(JsonNode cause, String defaultReason) {
    return failing(cause.path("reason").asText(defaultReason), cause.path("message").asText());
  }

  Symptom after(JsonNode time, Duration patience) {
    return new Symptom(reason, message, instant(time).plus(patience), expiresAt);
  }

  Symptom until(JsonNode time, Duration shown) {
    return new Symptom(reason, message, failsAt, instant(time).plus(shown));
  }

  /** The object's condition of this type, if it has this status. */
  static Optional<JsonNode> condition(JsonNode object, String type, String status) {
    return object.at("/status/conditions").valueStream()
        .filter(each -> each.path("type").asText().equals(type) && each.path("status").asText().equals(status))
        .findFirst();
  }

  private static Instant instant(JsonNode time) {
    try {
      return Instant.parse(time.asText());
    } catch (DateTimeParseException absent) {
      return Instant.EPOCH;
    }
  }
}

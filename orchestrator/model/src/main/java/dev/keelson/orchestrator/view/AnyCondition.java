package dev.keelson.orchestrator.view;

import java.time.Instant;
import java.util.Optional;

/** What the conditions of all kinds have in common. */
public interface AnyCondition {
  String type();

  String status();

  String reason();

  String message();

  Optional<Instant> lastTransitionTime();

  AnyCondition setType(String value);

  AnyCondition setStatus(String value);

  AnyCondition setReason(String value);

  AnyCondition setMessage(String value);

  AnyCondition setLastTransitionTime(Instant value);

  /** Removes an empty reason and message, where the kind omits them. */
  AnyCondition omitEmpty();

  default boolean isTrue() {
    return status().equals("True");
  }

  default boolean isFalse() {
    return status().equals("False");
  }
}

package dev.keelson.orchestrator.client.event;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.types.ApiObject;

/** Records events about objects. Thread-safe; never blocks or fails. */
@FunctionalInterface
public interface EventRecorder {
  EventRecorder NONE = (_, _, _, _) -> { };

  /**
   * Records an event.
   *
   * @param about with apiVersion, kind and metadata
   * @param reason one word in CamelCase that programs may match on
   */
  void record(ObjectNode about, EventType type, String reason, String message);

  default void record(ApiObject about, EventType type, String reason, String message) {
    record(about.tree(), type, reason, message);
  }

  /**
   * Records an event about a part of an object. Implementations that do not distinguish parts record it about the
   * object.
   *
   * @param fieldPath such as {@code spec.containers{web}}; empty for the whole object
   */
  default void recordPart(ObjectNode about, String fieldPath, EventType type, String reason, String message) {
    record(about, type, reason, message);
  }

  default void recordPart(ApiObject about, String fieldPath, EventType type, String reason, String message) {
    recordPart(about.tree(), fieldPath, type, reason, message);
  }
}

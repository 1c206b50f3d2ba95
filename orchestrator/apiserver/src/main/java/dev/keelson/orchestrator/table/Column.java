package dev.keelson.orchestrator.table;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.function.BiFunction;

/**
 * A column of a table.
 *
 * @param type {@code string}, {@code integer}, {@code number}, {@code boolean} or {@code date}
 * @param format {@code name} for the object's name, else usually empty
 * @param priority 0, or 1 when it is only for wide tables
 * @param cell computes the value from the object and the current time
 */
record Column<T>(
    String name, String type, String format, String description, int priority, BiFunction<T, Instant, JsonNode> cell) {
  Column<T> wide() {
    return new Column<>(name, type, format, description, 1, cell);
  }

  ObjectNode definition() {
    return JsonNodeFactory.instance.objectNode().put("name", name).put("type", type).put("format", format)
        .put("description", description).put("priority", priority);
  }
}

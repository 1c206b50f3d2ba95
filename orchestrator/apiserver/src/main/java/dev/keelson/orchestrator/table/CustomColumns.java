package dev.keelson.orchestrator.table;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.apiextensions.v1.CustomResourceColumnDefinition;
import java.time.Instant;
import java.util.List;

/** The columns from the definition of a custom resource. */
final class CustomColumns {
  private CustomColumns() {}

  static Column<ApiObject> of(CustomResourceColumnDefinition column) {
    var path = JsonPath.parse(column.jsonPath());
    var type = column.type();
    return new Column<>(column.name(), type, column.format(), column.description(), column.priority(),
        (object, now) -> cell(path.find(object.json()), type, now));
  }

  /** A value of another type than the column's is shown as nothing. */
  private static JsonNode cell(List<JsonNode> found, String type, Instant now) {
    if (found.isEmpty() || found.getFirst().isNull()) {
      return NullNode.getInstance();
    }
    var first = found.getFirst();
    return switch (type) {
      case "integer", "number" -> first.isNumber() ? first : NullNode.getInstance();
      case "boolean" -> first.isBoolean() ? first : NullNode.getInstance();
      case "date" -> TextNode.valueOf(Cells.age(first.asText(), now));
      default -> TextNode.valueOf(text(found));
    };
  }

  private static String text(List<JsonNode> found) {
    return String.join(",", found.stream().map(value -> value.isValueNode() ? value.asText() : value.toString())
        .toList());
  }
}

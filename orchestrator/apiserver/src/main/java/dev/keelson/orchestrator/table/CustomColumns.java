package dev.keelson.orchestrator.table;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.apiextensions.v1.CustomResourceColumnDefinition;
import java.time.Instant;
import java.util.List;

/** Builds table columns from a CRD's additionalPrinterColumns. */
final class CustomColumns {
  private CustomColumns() {}

  static Column<ApiObject> of(CustomResourceColumnDefinition column) {
    var path = JsonPath.parse(column.jsonPath());
    var type = column.type();
    var description = column.description().isEmpty()
        ? "Custom resource definition column (in JSONPath format): " + column.jsonPath() : column.description();
    return new Column<>(column.name(), type, column.format(), description, column.priority(),
        (object, now) -> cell(path.find(object.json()), type, now));
  }

  /** Only the first match is shown. A value of another type than the column's is shown as nothing. */
  private static JsonNode cell(List<JsonNode> found, String type, Instant now) {
    if (found.isEmpty() || found.getFirst().isNull()) {
      return NullNode.getInstance();
    }
    var first = found.getFirst();
    return switch (type) {
      case "integer" -> first.isNumber() ? LongNode.valueOf(first.longValue()) : NullNode.getInstance();
      case "number" -> first.isNumber() ? first : NullNode.getInstance();
      case "boolean" -> first.isBoolean() ? first : NullNode.getInstance();
      case "date" -> first.isTextual() ? TextNode.valueOf(age(first.textValue(), now)) : NullNode.getInstance();
      default -> TextNode.valueOf(first.isValueNode() ? first.asText() : first.toString());
    };
  }

  private static String age(String time, Instant now) {
    var age = Cells.age(time, now);
    return age.equals(Cells.UNKNOWN) && !time.isEmpty() ? "<invalid>" : age;
  }
}

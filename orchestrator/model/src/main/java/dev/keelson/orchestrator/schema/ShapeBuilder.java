package dev.keelson.orchestrator.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Creates all structs first and then their fields, so that structs can refer to each other. Used by one thread. */
final class ShapeBuilder {
  private final SchemaRows table;
  private final Map<TypeName, StructShape> structs = new LinkedHashMap<>();
  private final GoTypes types;

  ShapeBuilder(SchemaRows table) {
    this.table = table;
    this.types = new GoTypes(table, structs);
  }

  Map<TypeName, StructShape> build() {
    for (var name : table.fields().keySet()) {
      structs.put(name, new StructShape(name.groupVersion(), name.type(), table.atomic().contains(name)));
    }
    structs.forEach((name, struct) -> fill(struct, name));
    addAliases();
    return structs;
  }

  private void fill(StructShape struct, TypeName name) {
    for (var row : table.fields().getOrDefault(name, List.of())) {
      if (row.json().equals("-")) {
        continue;
      }
      if (row.inline()) {
        flatten(struct, row, name.groupVersion());
      } else {
        addField(struct, row, name.groupVersion());
      }
    }
  }

  /** Inlines an embedded struct's fields. In protobuf it stays a nested message, if it has a field number. */
  private void flatten(StructShape outer, FieldRow row, String groupVersion) {
    var embedded = types.struct(row.goType(), groupVersion);
    var copy = new StructShape(embedded.groupVersion(), embedded.type(), embedded.atomic());
    fill(copy, new TypeName(embedded.groupVersion(), embedded.type()));
    copy.fields().forEach(field -> outer.add(field, copy.goType(copy.position(field.name()))));
    if (row.number() > 0) {
      outer.add(new Member.Embedded(row.number(), copy));
    }
  }

  private void addField(StructShape struct, FieldRow row, String groupVersion) {
    var shape = types.shape(row, groupVersion);
    var goType = types.displayName(row.goType(), groupVersion);
    var field = new Field(row.json(), shape, required(row), row.omitEmpty(),
        row.omitZero() || row.goType().startsWith("*"), atomic(row, shape), patch(row),
        row.marker("default").map(ShapeBuilder::json));
    struct.add(field, goType);
    if (row.number() > 0) {
      struct.add(new Member.Plain(
          row.number(), field, goType, wrapped(row, shape), row.goType().startsWith("*")));
    }
  }

  /** Whether this is a named slice, such as Verbs, that protobuf wraps in a message. */
  private static boolean wrapped(FieldRow row, Shape shape) {
    return shape instanceof ListShape && !row.repeated() && !row.goType().startsWith("[]");
  }

  private static boolean required(FieldRow row) {
    return row.hasMarker("req") || (!row.omitEmpty() && !row.hasMarker("opt"));
  }

  private static boolean atomic(FieldRow row, Shape shape) {
    return shape instanceof StructShape struct && struct.atomic() && !row.hasMarker("structType=granular");
  }

  private static PatchStrategy patch(FieldRow row) {
    var strategies = row.marker("patchStrategy").map(text -> List.of(text.split(","))).orElse(List.of());
    if (strategies.isEmpty()) {
      return PatchStrategy.NONE;
    }
    return new PatchStrategy(strategies.contains("merge"), strategies.contains("retainKeys"),
        strategies.contains("replace"), row.marker("patchMergeKey").orElse(""));
  }

  /** Other names of structs, such as core/v1's List, lead to the same shape. */
  private void addAliases() {
    for (var alias : table.aliases().entrySet()) {
      types.findStruct(alias.getValue(), alias.getKey().groupVersion())
          .ifPresent(struct -> structs.put(alias.getKey(), struct));
    }
  }

  /** The table's defaults are texts, whole numbers and booleans; a JSON parser would cost start-up time. */
  private static JsonNode json(String text) {
    if (text.startsWith("\"")) {
      return TextNode.valueOf(text.substring(1, text.length() - 1));
    }
    return switch (text) {
      case "true", "false" -> BooleanNode.valueOf(Boolean.parseBoolean(text));
      default -> IntNode.valueOf(Integer.parseInt(text));
    };
  }
}

package dev.keelson.orchestrator.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.schema.StructShape.Origin;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Creates the shapes of custom resources from the structural schemas in their CRDs, so that decoding, merging and field
 * management work as for built-in kinds.
 */
public final class CustomShapes {
  private static final String PRESERVE_UNKNOWN = "x-kubernetes-preserve-unknown-fields";

  private final StructShape metadata;
  private final String groupVersion;

  /** @param groupVersion as in objects: {@code stable.example.com/v1} */
  public CustomShapes(Schema schema, String groupVersion) {
    this.metadata = schema.type("meta/v1", "ObjectMeta").orElseThrow();
    this.groupVersion = groupVersion;
  }

  /** The shape of whole objects, which have metadata whatever the schema says. */
  public StructShape kind(String kind, JsonNode schema) {
    return struct(kind, schema, true);
  }

  private StructShape struct(String name, JsonNode schema, boolean resource) {
    var fields = new TreeMap<String, Field>();
    schema.path("properties").properties().forEach(property ->
        fields.put(property.getKey(), field(property.getKey(), property.getValue(), schema)));
    if (resource) {
      for (var identity : List.of("apiVersion", "kind")) {
        fields.put(identity, field(identity, ScalarShape.STRING, false, Optional.empty()));
      }
      fields.put("metadata", field("metadata", metadata, false, Optional.empty()));
    }
    boolean open = preservesUnknown(schema) || schema.path("additionalProperties").asBoolean();
    var struct = new StructShape(groupVersion, name, isAtomic(schema), open ? Origin.OPEN_SCHEMA : Origin.SCHEMA);
    fields.values().forEach(field -> struct.add(field, ""));
    return struct;
  }

  private Field field(String name, JsonNode schema, JsonNode parent) {
    var required = parent.path("required").valueStream().anyMatch(each -> each.asText().equals(name));
    return field(name, shape(name, schema), required, Optional.ofNullable(schema.get("default")));
  }

  /** Creates the field as a pointer, so that decoding preserves both absence and explicit zeros. */
  private static Field field(String name, Shape shape, boolean required, Optional<JsonNode> defaultValue) {
    var atomic = shape instanceof StructShape struct && struct.atomic();
    return new Field(name, shape, required, true, true, atomic, PatchStrategy.NONE, defaultValue);
  }

  private Shape shape(String name, JsonNode schema) {
    if (schema.path("x-kubernetes-int-or-string").asBoolean()) {
      return ScalarShape.INT_OR_STRING;
    }
    return switch (schema.path("type").asText()) {
      case "object" -> object(name, schema);
      case "array" -> list(name, schema);
      // Server-side apply takes any scalar for a string with a format, as for a quantity, and leaves it to validation.
      case "string" -> schema.path("format").asText().matches("|byte") ? ScalarShape.STRING : ScalarShape.QUANTITY;
      case "boolean" -> ScalarShape.BOOL;
      case "integer" -> ScalarShape.INT64;
      case "number" -> ScalarShape.DOUBLE;
      default -> AnyShape.ANY;
    };
  }

  private Shape object(String name, JsonNode schema) {
    var values = schema.path("additionalProperties");
    if (values.isObject()) {
      return new MapShape(shape(name, values), isAtomic(schema));
    }
    return struct(name, schema, schema.path("x-kubernetes-embedded-resource").asBoolean());
  }

  private ListShape list(String name, JsonNode schema) {
    var keys = new ArrayList<String>();
    schema.path("x-kubernetes-list-map-keys").forEach(key -> keys.add(key.asText()));
    var type = switch (schema.path("x-kubernetes-list-type").asText()) {
      case "map" -> keys.isEmpty() ? ListType.ATOMIC : ListType.MAP;
      case "set" -> ListType.SET;
      default -> ListType.ATOMIC;
    };
    return new ListShape(shape(name, items(schema)), type, type == ListType.MAP ? keys : List.of());
  }

  /** Returns the schema of the items, which inherit the list's x-kubernetes-preserve-unknown-fields. */
  private static JsonNode items(JsonNode list) {
    var items = list.path("items");
    return preservesUnknown(list) && items instanceof ObjectNode schema && !preservesUnknown(items)
        ? schema.deepCopy().put(PRESERVE_UNKNOWN, true)
        : items;
  }

  private static boolean preservesUnknown(JsonNode schema) {
    return schema.path(PRESERVE_UNKNOWN).asBoolean();
  }

  private static boolean isAtomic(JsonNode schema) {
    return schema.path("x-kubernetes-map-type").asText().equals("atomic");
  }
}

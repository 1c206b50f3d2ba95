package dev.keelson.orchestrator.cel.type;

import com.fasterxml.jackson.databind.JsonNode;
import dev.cel.common.types.SimpleType;
import dev.keelson.orchestrator.types.apiextensions.v1.JSONSchemaProps;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Derives CEL types from an OpenAPI schema (apiserver's cel/common.SchemaDeclType). Expressions cannot access values
 * without a type.
 */
public final class SchemaTypes {
  /** The maximum request size in bytes, which bounds every value. */
  public static final long REQUEST_MAX = 3 * 1024 * 1024;

  private static final long TEXT_MAX = REQUEST_MAX - 2;
  private static final int UTF_8_MAX = 4;
  private static final JSONSchemaProps TEXT = JSONSchemaProps.empty().setType("string");

  private SchemaTypes() {}

  /**
   * Returns the type for a schema.
   *
   * @param name the name of an object type, and the prefix for nested types
   * @param isResource whether the value is an API object, with kind and metadata
   */
  public static Optional<DeclType> of(String name, JSONSchemaProps schema, boolean isResource) {
    if (schema.xKubernetesIntOrString()) {
      return Optional.of(DeclType.simple(SimpleType.DYN, TEXT_MAX, 1));
    }
    return switch (schema.type()) {
      case "array" -> nested(name + ".@idx", JSONSchemaProps.of(schema.items()))
          .map(item -> DeclType.list(item, limit(schema.maxItems(), TEXT_MAX / (item.least() + 1))));
      case "object" -> schema.additionalProperties().isObject() && !isResource
          ? nested(name + ".@elem", JSONSchemaProps.of(schema.additionalProperties()))
              .map(item -> DeclType.map(item, limit(schema.maxProperties(), TEXT_MAX / (item.least() + 6))))
          : Optional.of(object(name, isResource ? withMetadata(schema) : schema));
      case "string" -> Optional.of(text(schema));
      case "boolean" -> Optional.of(DeclType.BOOL);
      case "number" -> Optional.of(DeclType.simple(SimpleType.DOUBLE, 0, 1));
      case "integer" -> Optional.of(DeclType.INT);
      default -> Optional.empty();
    };
  }

  private static Optional<DeclType> nested(String name, JSONSchemaProps schema) {
    return of(name, schema, schema.xKubernetesEmbeddedResource());
  }

  private static long limit(OptionalLong given, long otherwise) {
    return given.isPresent() ? Math.max(0, given.getAsLong()) : otherwise;
  }

  private static DeclType object(String name, JSONSchemaProps schema) {
    var fields = new HashMap<String, DeclType>();
    long least = 2;
    for (var property : schema.properties().entrySet()) {
      var field = Identifiers.expressible(property.getKey());
      var type = nested(name + "." + field.orElse("@"), property.getValue());
      if (type.isPresent()) {
        field.ifPresent(known -> fields.put(known, type.get()));
        boolean required = property.getValue().defaultValue().isMissingNode()
            && schema.required().contains(property.getKey());
        least += required ? property.getKey().length() + type.get().least() + 4 : 0;
      }
    }
    return DeclType.object(name, Map.copyOf(fields), least);
  }

  /** Adds apiVersion, kind and the name, which rules on an API object can always use. Other metadata is hidden. */
  private static JSONSchemaProps withMetadata(JSONSchemaProps schema) {
    if (schema.properties().getOrZero("metadata").properties().containsKey("generateName")) {
      return schema;
    }
    var metadata = JSONSchemaProps.empty().setType("object").setProperties(Map.of("name", TEXT, "generateName", TEXT));
    var isResource = JSONSchemaProps.empty().setProperties(schema.properties()).setRequired(schema.required());
    isResource.editProperties().putAll(Map.of("kind", TEXT, "apiVersion", TEXT, "metadata", metadata));
    return isResource;
  }

  private static DeclType text(JSONSchemaProps schema) {
    return switch (schema.format()) {
      case "byte" -> DeclType.simple(SimpleType.BYTES, limit(schema.maxLength(), TEXT_MAX), 2);
      case "duration" -> DeclType.simple(SimpleType.DURATION, 32, 3);
      case "date" -> DeclType.simple(SimpleType.TIMESTAMP, 12, 12);
      case "date-time" -> DeclType.simple(SimpleType.TIMESTAMP, 32, 21);
      default -> DeclType.simple(SimpleType.STRING, schema.hasMaxLength()
          ? limit(schema.maxLength(), 0) * UTF_8_MAX
          : longest(schema.enumValue()), 2);
    };
  }

  private static long longest(List<JsonNode> choices) {
    return choices.stream().mapToLong(choice -> choice.asText().length()).max().orElse(TEXT_MAX);
  }
}

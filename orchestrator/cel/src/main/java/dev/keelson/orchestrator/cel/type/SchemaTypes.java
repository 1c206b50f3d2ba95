package dev.keelson.orchestrator.cel.type;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.cel.common.types.SimpleType;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Derives CEL types from an OpenAPI schema (apiserver's cel/common.SchemaDeclType). Expressions cannot access values
 * without a type.
 */
public final class SchemaTypes {
  /** Bytes of the largest request: no value is larger. */
  public static final long REQUEST_MAX = 3 * 1024 * 1024;

  private static final long TEXT_MAX = REQUEST_MAX - 2;
  private static final int UTF_8_MAX = 4;
  private static final JsonNode TEXT = JsonNodeFactory.instance.objectNode().put("type", "string");

  private SchemaTypes() {}

  /**
   * The type of a value.
   *
   * @param name for an object; those in it are named after it
   * @param schema JSONSchemaProps
   * @param whole whether it is an object of the API, with kind and metadata
   */
  public static Optional<Declared> of(String name, JsonNode schema, boolean whole) {
    if (schema.path("x-kubernetes-int-or-string").asBoolean()) {
      return Optional.of(Declared.simple(SimpleType.DYN, TEXT_MAX, 1));
    }
    return switch (schema.path("type").asText()) {
      case "array" -> part(name + ".@idx", schema.path("items"))
          .map(item -> Declared.list(item, limit(schema, "maxItems", TEXT_MAX / (item.least() + 1))));
      case "object" -> schema.path("additionalProperties").isObject() && !whole
          ? part(name + ".@elem", schema.path("additionalProperties"))
              .map(item -> Declared.map(item, limit(schema, "maxProperties", TEXT_MAX / (item.least() + 6))))
          : Optional.of(object(name, whole ? withMetadata(schema) : schema));
      case "string" -> Optional.of(text(schema));
      case "boolean" -> Optional.of(Declared.BOOL);
      case "number" -> Optional.of(Declared.simple(SimpleType.DOUBLE, 0, 1));
      case "integer" -> Optional.of(Declared.INT);
      default -> Optional.empty();
    };
  }

  private static Optional<Declared> part(String name, JsonNode schema) {
    return of(name, schema, schema.path("x-kubernetes-embedded-resource").asBoolean());
  }

  private static long limit(JsonNode schema, String keyword, long otherwise) {
    return schema.has(keyword) ? Math.max(0, schema.path(keyword).asLong()) : otherwise;
  }

  private static Declared object(String name, JsonNode schema) {
    var fields = new HashMap<String, Declared>();
    long least = 2;
    for (var property : schema.path("properties").properties()) {
      var field = Identifiers.expressible(property.getKey());
      var type = part(name + "." + field.orElse("@"), property.getValue());
      if (type.isPresent()) {
        field.ifPresent(known -> fields.put(known, type.get()));
        boolean required = !property.getValue().has("default") && schema.path("required").valueStream()
            .anyMatch(each -> each.asText().equals(property.getKey()));
        least += required ? property.getKey().length() + type.get().least() + 4 : 0;
      }
    }
    return Declared.object(name, Map.copyOf(fields), least);
  }

  /** Rules of a whole object may always use its kind and its name; what else its metadata has they do not see. */
  private static JsonNode withMetadata(JsonNode schema) {
    var given = schema.path("properties");
    if (given.path("metadata").path("properties").has("generateName")) {
      return schema;
    }
    var properties = JsonNodeFactory.instance.objectNode();
    given.properties().forEach(property -> properties.set(property.getKey(), property.getValue()));
    properties.set("kind", TEXT);
    properties.set("apiVersion", TEXT);
    var metadata = properties.putObject("metadata").put("type", "object").putObject("properties");
    metadata.set("name", TEXT);
    metadata.set("generateName", TEXT);
    var whole = JsonNodeFactory.instance.objectNode();
    whole.set("properties", properties);
    return whole.set("required", schema.path("required").isArray() ? schema.path("required") : whole.arrayNode());
  }

  private static Declared text(JsonNode schema) {
    return switch (schema.path("format").asText()) {
      case "byte" -> Declared.simple(SimpleType.BYTES, limit(schema, "maxLength", TEXT_MAX), 2);
      case "duration" -> Declared.simple(SimpleType.DURATION, 32, 3);
      case "date" -> Declared.simple(SimpleType.TIMESTAMP, 12, 12);
      case "date-time" -> Declared.simple(SimpleType.TIMESTAMP, 32, 21);
      default -> Declared.simple(SimpleType.STRING, schema.has("maxLength")
          ? limit(schema, "maxLength", 0) * UTF_8_MAX
          : longest(schema.path("enum")), 2);
    };
  }

  private static long longest(JsonNode choices) {
    return choices.isEmpty() ? TEXT_MAX
        : choices.valueStream().mapToLong(choice -> choice.asText().length()).max().orElse(0);
  }
}

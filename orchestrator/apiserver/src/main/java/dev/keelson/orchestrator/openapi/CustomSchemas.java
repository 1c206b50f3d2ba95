package dev.keelson.orchestrator.openapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.stream.Stream;

/** The schemas of custom resources from their definitions, with the fields that all objects have. */
final class CustomSchemas {
  /** What OpenAPI 2.0 cannot say, or kubectl would hold against an object that is right. */
  private static final List<String> NOT_IN_V2 =
      List.of("anyOf", "oneOf", "allOf", "not", "nullable", "default", "x-kubernetes-validations");

  private CustomSchemas() {}

  /**
   * @param definition its schema, which is changed
   * @param common the schemas of apiVersion, kind and metadata, as built-in kinds have them
   */
  static ObjectNode kind(JsonNode definition, Dialect dialect, ObjectNode common) {
    var schema = definition instanceof ObjectNode own ? own : common.objectNode();
    if (dialect == Dialect.V2) {
      if (schema.isEmpty() || isOpen(schema)) {
        // A type with some fields would have kubectl refuse all others.
        return common.objectNode().put("type", "object");
      }
      simplify(schema);
    }
    completeEmbedded(schema, common);
    return complete(schema.put("type", "object"), common);
  }

  /** The common schemas are shared, not copied: a definition may have thousands of embedded objects. */
  private static ObjectNode complete(ObjectNode schema, ObjectNode common) {
    schema.withObjectProperty("properties").setAll(common);
    return schema;
  }

  /** Embedded objects have those fields too, and kubectl refuses what a schema does not name. */
  private static void completeEmbedded(JsonNode schema, ObjectNode common) {
    var parts = Stream.concat(schema.path("properties").valueStream(),
        Stream.of(schema.path("items"), schema.path("additionalProperties")));
    parts.filter(JsonNode::isObject).map(ObjectNode.class::cast).forEach(part -> {
      completeEmbedded(part, common);
      if (part.path("x-kubernetes-embedded-resource").asBoolean() && part.has("type")) {
        var required = complete(part, common).withArrayProperty("required");
        Stream.of("kind", "apiVersion")
            .filter(name -> required.valueStream().noneMatch(each -> each.asText().equals(name)))
            .forEach(required::add);
      }
    });
  }

  private static boolean isOpen(ObjectNode schema) {
    return schema.path("x-kubernetes-preserve-unknown-fields").asBoolean();
  }

  private static void simplify(ObjectNode schema) {
    if (schema.path("nullable").asBoolean() || schema.path("x-kubernetes-int-or-string").asBoolean()) {
      schema.remove(List.of("type", "items", "properties"));
    }
    if (isOpen(schema)) {
      schema.remove(List.of("items", "properties"));
      if (schema.path("type").asText().equals("object")) {
        // kubectl would take it for a map, and refuse null as a value in it.
        schema.remove("type");
      }
    }
    if (schema.path("type").asText().equals("array") && !schema.has("items")) {
      // One such list, and kubectl can read no schema at all.
      schema.remove("type");
    }
    allowNull(schema);
    schema.remove(NOT_IN_V2);
    schema.path("properties").forEach(CustomSchemas::simplifyPart);
    simplifyPart(schema.path("items"));
    simplifyPart(schema.path("additionalProperties"));
  }

  /** To kubectl null is nothing, and nothing is not what is required. */
  private static void allowNull(ObjectNode schema) {
    if (schema.path("required") instanceof ArrayNode required) {
      required.removeIf(name -> schema.path("properties").path(name.asText()).path("nullable").asBoolean());
      if (required.isEmpty() || schema.path("additionalProperties").path("nullable").asBoolean()) {
        schema.remove("required");
      }
    }
  }

  private static void simplifyPart(JsonNode part) {
    if (part instanceof ObjectNode schema) {
      simplify(schema);
    }
  }

  static ObjectNode list(ObjectNode item, ObjectNode common) {
    var schema = item.objectNode().put("description", "A list of " + item.path("$ref").asText()
        .replaceFirst(".*\\.", "") + " objects.").put("type", "object");
    schema.putArray("required").add("items");
    complete(schema, common).withObjectProperty("properties").putObject("items").put("type", "array")
        .set("items", item);
    return schema;
  }
}

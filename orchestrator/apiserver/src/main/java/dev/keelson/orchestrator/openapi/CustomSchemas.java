package dev.keelson.orchestrator.openapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.types.apiextensions.v1.JSONSchemaProps;
import dev.keelson.orchestrator.view.MapView;
import dev.keelson.orchestrator.view.View;
import java.util.List;
import java.util.stream.Stream;

/** Builds the OpenAPI schemas of custom resources from their CRDs, adding the fields that all objects have. */
final class CustomSchemas {
  static final String SELECTABLE_FIELDS = "x-kubernetes-selectable-fields";

  private CustomSchemas() {}

  /** Builds a kind's schema by modifying the CRD's. {@code common} has those of apiVersion, kind and metadata. */
  static ObjectNode kind(JsonNode definition, Dialect dialect, ObjectNode common) {
    var schema = JSONSchemaProps.of(definition).toOptional().orElseGet(JSONSchemaProps::empty);
    if (dialect == Dialect.V2) {
      if (schema.isEmpty() || isOpen(schema)) {
        // If the type listed some fields, kubectl would reject all others.
        return JSONSchemaProps.empty().setType("object").tree();
      }
      simplify(schema);
    } else {
      unfold(schema);
    }
    completeEmbedded(schema, common);
    return complete(schema.setType("object"), common).tree();
  }

  /** Adds the fields that selectors may name to the schema of a kind or of its list. */
  static ObjectNode selectableBy(List<String> jsonPaths, ObjectNode schema) {
    jsonPaths.forEach(path ->
        schema.withArrayProperty(SELECTABLE_FIELDS).addObject().put("fieldPath", path.replaceFirst("^\\.", "")));
    return schema;
  }

  /** Spells out an int-or-string for clients that do not know the extension. */
  private static void unfold(JSONSchemaProps schema) {
    if (schema.xKubernetesIntOrString() && !schema.hasAnyOf() && !schema.hasAllOf()) {
      schema.setAnyOf(List.of(JSONSchemaProps.empty().setType("integer"), JSONSchemaProps.empty().setType("string")));
    }
    parts(schema).forEach(CustomSchemas::unfold);
  }

  /** The common schemas are shared, not copied: a CRD may have thousands of embedded objects. */
  private static JSONSchemaProps complete(JSONSchemaProps schema, ObjectNode common) {
    schema.editProperties().putAll(new MapView<>(common, JSONSchemaProps.VALUES));
    return schema;
  }

  /** Adds the common fields to embedded resources, because kubectl rejects fields that a schema does not name. */
  private static void completeEmbedded(JSONSchemaProps schema, ObjectNode common) {
    parts(schema).forEach(part -> {
      completeEmbedded(part, common);
      if (part.xKubernetesEmbeddedResource() && part.hasType()) {
        var required = complete(part, common).editRequired();
        Stream.of("kind", "apiVersion").filter(name -> !required.contains(name)).forEach(required::add);
      }
    });
  }

  private static boolean isOpen(JSONSchemaProps schema) {
    return schema.xKubernetesPreserveUnknownFields().orElse(false);
  }

  private static void simplify(JSONSchemaProps schema) {
    if (schema.nullable() || schema.xKubernetesIntOrString()) {
      schema.removeType().removeItems().removeProperties();
    }
    if (isOpen(schema)) {
      schema.removeItems().removeProperties();
      if (schema.type().equals("object")) {
        // kubectl would take it for a map, and refuse null as a value in it.
        schema.removeType();
      }
    }
    if (schema.type().equals("array") && !schema.hasItems()) {
      // A single array without items makes kubectl fail to parse the whole document.
      schema.removeType();
    }
    allowNull(schema);
    // OpenAPI 2.0 cannot express these, or they would make kubectl reject valid objects.
    schema.removeAnyOf().removeOneOf().removeAllOf().removeNot().removeNullable().removeDefault()
        .removeXKubernetesValidations();
    parts(schema).forEach(CustomSchemas::simplify);
  }

  /** Makes nullable fields optional, because kubectl treats null as a missing field. */
  private static void allowNull(JSONSchemaProps schema) {
    schema.required().removeIf(name -> schema.properties().getOrZero(name).nullable());
    if (schema.required().isEmpty() || JSONSchemaProps.of(schema.additionalProperties()).nullable()) {
      schema.removeRequired();
    }
  }

  private static Stream<JSONSchemaProps> parts(JSONSchemaProps schema) {
    return Stream.concat(schema.properties().values().stream(),
        Stream.of(schema.items(), schema.additionalProperties()).map(JSONSchemaProps::of)).filter(View::isPresent);
  }

  static ObjectNode list(ObjectNode item, ObjectNode common) {
    var kind = JSONSchemaProps.of(item).ref().orElse("").replaceFirst(".*\\.", "");
    var schema = JSONSchemaProps.empty().setDescription("A list of " + kind + " objects.").setType("object")
        .setRequired(List.of("items"));
    complete(schema, common).properties().put("items", JSONSchemaProps.empty().setType("array").setItems(item));
    return schema.tree();
  }
}

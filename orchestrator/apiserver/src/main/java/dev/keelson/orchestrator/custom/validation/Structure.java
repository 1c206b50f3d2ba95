package dev.keelson.orchestrator.custom.validation;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.value.Trees;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Checks that a definition's schema is structural: every value has a type, so that unknown fields can be pruned. */
public final class Structure {
  private static final Set<String> TYPES = Set.of("array", "boolean", "integer", "number", "object", "string");

  private final List<FieldError> errors = new ArrayList<>();

  private Structure() {}

  /**
   * What is wrong with the schemas of all versions. Rules that are stored are not judged again: the server may be
   * stricter now, and definitions must still be worked with.
   *
   * @param old missing when the definition is new
   */
  public static List<FieldError> errors(JsonNode definition, JsonNode old, Release release) {
    var structure = new Structure();
    var versions = definition.path("spec").path("versions");
    for (int i = 0; i < versions.size(); i++) {
      var schema = versions.get(i).path("schema").path("openAPIV3Schema");
      if (schema.isObject()) {
        var path = "spec.versions[" + i + "].schema.openAPIV3Schema";
        int before = structure.errors.size();
        structure.root(path, schema);
        if (structure.errors.size() == before && !isStored(schema, old)) {
          structure.errors.addAll(RuleDefinitions.errors(path, schema, release));
        }
      }
    }
    return structure.errors;
  }

  private static boolean isStored(JsonNode schema, JsonNode old) {
    return old.path("spec").path("versions").valueStream()
        .anyMatch(version -> Trees.same(version.path("schema").path("openAPIV3Schema"), schema));
  }

  private void root(String path, JsonNode schema) {
    var type = schema.path("type").asText();
    if (type.isEmpty()) {
      errors.add(FieldError.required(path + ".type", "must not be empty at the root"));
    } else if (!type.equals("object")) {
      errors.add(FieldError.invalid(path + ".type", type, "must be object at the root"));
    }
    node(path, schema);
  }

  private void node(String path, JsonNode schema) {
    var type = schema.path("type").asText();
    if (!type.isEmpty() && !TYPES.contains(type)) {
      errors.add(FieldError.notSupported(path + ".type", type, TYPES));
    }
    if (schema.path("uniqueItems").asBoolean()) {
      errors.add(FieldError.forbidden(path + ".uniqueItems",
          "uniqueItems cannot be set to true since the runtime complexity becomes quadratic"));
    }
    if (!schema.path("$ref").asText("").isEmpty()) {
      errors.add(FieldError.forbidden(path + ".$ref", "$ref is not supported"));
    }
    if (schema.has("properties") && schema.path("additionalProperties").isObject()) {
      errors.add(FieldError.forbidden(path + ".additionalProperties",
          "additionalProperties and properties are mutual exclusive"));
    }
    if (schema.path("x-kubernetes-list-type").asText().equals("map")
        && schema.path("x-kubernetes-list-map-keys").isEmpty()) {
      errors.add(FieldError.required(path + ".x-kubernetes-list-map-keys",
          "must not be empty if x-kubernetes-list-type is map"));
    }
    parts(path, schema);
  }

  private void parts(String path, JsonNode schema) {
    schema.path("properties").properties().forEach(property ->
        part(path + ".properties[" + property.getKey() + "]", property.getValue(), "specified object fields"));
    if (schema.path("additionalProperties").isObject()) {
      part(path + ".additionalProperties", schema.path("additionalProperties"), "specified object fields");
    }
    if (schema.path("items").isObject()) {
      part(path + ".items", schema.path("items"), "specified array items");
    } else if (schema.path("type").asText().equals("array")) {
      errors.add(FieldError.required(path + ".items", "must be specified"));
    }
  }

  private void part(String path, JsonNode schema, String what) {
    boolean free = schema.path("x-kubernetes-int-or-string").asBoolean()
        || schema.path("x-kubernetes-preserve-unknown-fields").asBoolean();
    if (schema.path("type").asText().isEmpty() && !free) {
      errors.add(FieldError.required(path + ".type", "must not be empty for " + what));
    }
    node(path, schema);
  }
}

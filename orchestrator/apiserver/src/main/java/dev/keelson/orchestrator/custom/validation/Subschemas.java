package dev.keelson.orchestrator.custom.validation;

import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.fields.apiextensions.v1.CustomResourceDefinitionField;
import dev.keelson.orchestrator.rules.fields.apiextensions.v1.JSONSchemaPropsField;
import dev.keelson.orchestrator.types.apiextensions.v1.CustomResourceDefinition;
import dev.keelson.orchestrator.types.apiextensions.v1.JSONSchemaProps;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Finds the schemas within a schema. */
public final class Subschemas {
  private Subschemas() {}

  /** Removes from a CustomResourceDefinition each {@code items} that is neither a schema nor a list. */
  public static void dropIgnoredItems(CustomResourceDefinition definition) {
    CustomResourceDefinitionField.of(FieldValue.of(definition.json(), new ArrayList<>())).spec().versions().stream()
        .flatMap(version -> all(version.schema().openAPIV3Schema())).map(JSONSchemaPropsField::view)
        .filter(schema -> schema.items().isValueNode()).forEach(JSONSchemaProps::removeItems);
  }

  /** Returns the schema of a list's items. Absent if {@code items} is itself a list. */
  public static JSONSchemaProps items(JSONSchemaProps schema) {
    return JSONSchemaProps.of(schema.items());
  }

  static JSONSchemaPropsField items(JSONSchemaPropsField schema) {
    return JSONSchemaPropsField.of(schema.itemsField());
  }

  /** Returns the schema of a map's values. Absent if {@code additionalProperties} is a boolean. */
  public static JSONSchemaProps values(JSONSchemaProps schema) {
    return JSONSchemaProps.of(schema.additionalProperties());
  }

  /** Returns the schema of the named property, or else {@code additionalProperties}. */
  static JSONSchemaProps member(JSONSchemaProps schema, String name) {
    return schema.properties().find(name).orElseGet(() -> values(schema));
  }

  /** Returns the subschemas in allOf, anyOf, oneOf and not. */
  static List<JSONSchemaPropsField> combined(JSONSchemaPropsField schema) {
    var found = new ArrayList<JSONSchemaPropsField>();
    List.of(schema.allOf(), schema.anyOf(), schema.oneOf()).forEach(list -> list.forEach(found::add));
    if (schema.not().present()) {
      found.add(schema.not());
    }
    return found;
  }

  /** Returns the direct subschemas, except for {@code properties}. */
  static List<JSONSchemaPropsField> unnamed(JSONSchemaPropsField schema) {
    var found = combined(schema);
    found.add(JSONSchemaPropsField.of(schema.additionalProperties()));
    found.add(items(schema));
    schema.itemsField().items().forEach(item -> found.add(JSONSchemaPropsField.of(item)));
    schema.definitions().forEach(found::add);
    schema.dependencies().entries().map(JSONSchemaPropsField::of).forEach(found::add);
    found.removeIf(inner -> !inner.node().isObject());
    return found;
  }

  /** Returns the schema and its subschemas at any depth, outer ones first. */
  static Stream<JSONSchemaPropsField> all(JSONSchemaPropsField schema) {
    var found = new ArrayList<>(List.of(schema));
    for (int i = 0; i < found.size(); i++) {
      var outer = found.get(i);
      found.addAll(unnamed(outer));
      outer.properties().forEach(found::add);
    }
    return found.stream();
  }
}

package dev.keelson.orchestrator.custom.validation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.types.apiextensions.v1.CustomResourceDefinition;
import dev.keelson.orchestrator.types.apiextensions.v1.JSONSchemaProps;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Schemas and versions of CustomResourceDefinitions. The messages are compared in the differential test. */
final class CrdVersionCheckTest {
  private static final JsonNode NOTHING = MissingNode.getInstance();

  private static String version(String name, String properties, String more) {
    return "{name: " + name + ", storage: true, schema: {openAPIV3Schema: {type: object, properties: {" + properties
        + "}}}, " + more + "}";
  }

  private static JsonNode definition(String... versions) {
    return Yaml.object("{spec: {versions: [" + String.join(", ", versions) + "]}}");
  }

  private static List<String> paths(JsonNode definition, JsonNode old, Release release) {
    return CrdVersionCheck.errors(CustomResourceDefinition.of(definition), CustomResourceDefinition.of(old),
        release).stream().map(FieldError::path)
        .map(path -> path.replace("spec.validation.openAPIV3Schema.properties", "")).toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {
      "a: {x-kubernetes-int-or-string: true, anyOf: [{type: integer}, {type: string}], default: 1, pattern: '^1'}",
      "a: {x-kubernetes-int-or-string: true, allOf: [{anyOf: [{type: integer}, {type: string}]}, {minimum: 1}]}",
      "metadata: {type: object, properties: {name: {type: string, maxLength: 9}}}, kind: {type: string}",
      "a: {type: object, x-kubernetes-preserve-unknown-fields: true, default: {b: {c: 1}}}",
      "a: {type: object, additionalProperties: {type: string}, default: {b: c}, x-kubernetes-validations:"
          + " [{rule: 'true', fieldPath: \"['d.e']\"}]}",
      "a: {type: array, x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [k, l], items: {type: object,"
          + " required: [k], properties: {k: {type: string}, l: {type: string, default: m}}}}",
      "a: {type: object, properties: {id: {type: string}, default: {type: string}}, oneOf: [{required: [id]}]}"})
  void usual_schemas_are_accepted(String properties) {
    assertEquals(List.of(), paths(definition(version("v1", properties, "subresources: {status: {}}")), NOTHING,
        Release.LATEST));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      a: {type: string, id: b} | [a].id
      a: {type: string, pattern: '('} | [a].pattern
      a: {type: string, anyOf: [{type: string}]} | [a].anyOf[0].type
      a: {type: string, default: 1} | [a].default
      a: {type: object, x-kubernetes-embedded-resource: true, x-kubernetes-preserve-unknown-fields: true, \
      required: [b], default: {kind: A}} | [a].default.apiVersion
      a: {type: object, default: {b: 1}} | [a].default
      a: {type: integer, default: 1, x-kubernetes-validations: [{rule: self > 1}]} | [a].default
      a: {type: object, x-kubernetes-validations: [{rule: 'true', fieldPath: .b}]} \
      | [a].x-kubernetes-validations[0].fieldPath
      a: {type: array, x-kubernetes-list-type: set, items: {type: object}} | [a].items.x-kubernetes-map-type
      a: {type: array, x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [k], \
      items: {type: object, properties: {k: {type: string}}}} | [a].items.properties[k].default
      metadata: {type: object, properties: {labels: {type: object}}} | [metadata]
      """)
  void a_mistake_is_refused_unless_it_is_stored(String properties, String path) {
    var stored = definition(version("v1", properties, ""));
    assertEquals(List.of(path), paths(stored, NOTHING, Release.LATEST));

    var extended = version("v2", properties + ", z: {type: string}", "");
    assertEquals(List.of(), paths(definition(version("v1", properties, ""), extended), stored, Release.LATEST));
    assertEquals(List.of("[z].type"), paths(definition(version("v1", properties + ", z: {}", "")), stored,
        Release.LATEST));
  }

  @Test
  void stored_columns_and_selectable_fields_do_not_block_a_new_version() {
    var fields = "additionalPrinterColumns: [{name: A, type: text, jsonPath: .a}], selectableFields: [{jsonPath: .b}]";
    var stored = definition(version("v1", "", fields));
    assertEquals(List.of("spec.additionalPrinterColumns[0].type", "spec.selectableFields[0].jsonPath"),
        paths(stored, NOTHING, Release.LATEST));
    assertEquals(List.of(),
        paths(definition(version("v1", "", fields), version("v2", "", "")), stored, Release.LATEST));
  }

  @Test
  void a_stored_rule_keeps_its_library_after_the_emulated_version_is_lowered() {
    var rule = "a: {type: string, x-kubernetes-validations: [{rule: 'size(lists.range(%d)) > 0'}]}";
    var stored = definition(version("v1", rule.formatted(1), ""));
    assertEquals(List.of(),
        paths(definition(version("v1", rule.formatted(1) + ", z: {type: string}", "")), stored, Release.V1_34));
    assertEquals(List.of("[a].x-kubernetes-validations[0].rule"),
        paths(definition(version("v1", rule.formatted(2), "")), stored, Release.V1_34));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      V1_35 | format: k8s-short-name | a-1 | 0
      V1_35 | format: k8s-short-name | a.b | 1
      V1_35 | format: k8s-long-name | a.b | 0
      V1_35 | format: k8s-long-name | A | 1
      V1_34 | format: k8s-long-name | A | 0
      V1_32 | pattern: "((a{1000}){1000}){1000}" | a | 1
      """)
  void values_are_checked_as_the_release_does(Release release, String keyword, String value, int errors) {
    assertEquals(errors,
        new SchemaCheck(JSONSchemaProps.of(Yaml.node("{" + keyword + "}")), release)
            .errors(Yaml.node(value), NOTHING).size());
  }
}

package dev.keelson.orchestrator.openapi;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.fixture.Yaml;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What older kubectls hold objects against before they send them. */
final class CustomSchemasTest {
  private static final ObjectNode COMMON = Yaml.object("{apiVersion: {description: a}, kind: {description: k},"
      + " metadata: {description: m, allOf: [{$ref: meta}]}}");

  private static ObjectNode kind(String schema, Dialect dialect) {
    return CustomSchemas.kind(Yaml.node(schema), dialect, COMMON);
  }

  private static JsonNode field(String schema) {
    return kind("{type: object, properties: {a: " + schema + "}}", Dialect.V2).at("/properties/a");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      {type: array, x-kubernetes-preserve-unknown-fields: true, items: {type: object}} \
      | {x-kubernetes-preserve-unknown-fields: true}
      {type: array, nullable: true, items: {type: object}} | {}
      {type: object, x-kubernetes-preserve-unknown-fields: true} | {x-kubernetes-preserve-unknown-fields: true}
      {type: string, default: a}                           | {type: string}
      {type: object, required: [b], additionalProperties: {type: string, nullable: true}} \
      | {type: object, additionalProperties: {}}
      {type: array}                                        | {}
      {type: array, items: {type: string}}                 | {type: array, items: {type: string}}
      {type: object, required: [b, c], properties: {b: {type: string, nullable: true}, c: {type: string}}} \
      | {type: object, required: [c], properties: {b: {}, c: {type: string}}}
      {type: object, required: [b], properties: {b: {type: string, nullable: true}}} \
      | {type: object, properties: {b: {}}}
      """)
  void kubectl_can_read_it_and_refuses_nothing_that_is_right(String schema, String published) {
    assertEquals(Yaml.node(published), field(schema));
  }

  @Test
  void one_that_keeps_everything_says_nothing_of_its_fields() {
    assertEquals(Yaml.node("{type: object}"), kind("{type: object, x-kubernetes-preserve-unknown-fields: true,"
        + " properties: {spec: {type: object}}}", Dialect.V2));
    assertEquals(Yaml.node("{type: object}"), kind("{}", Dialect.V2));
  }

  @Test
  void version_3_spells_out_an_int_or_string() {
    var schema = kind("{type: object, properties: {a: {x-kubernetes-int-or-string: true}}}", Dialect.V3);
    assertEquals(Yaml.node("[{type: integer}, {type: string}]"), schema.at("/properties/a/anyOf"));
  }

  @Test
  void metadata_is_described() {
    assertFalse(kind("{type: object}", Dialect.V2).at("/properties/metadata/description").asText().isEmpty());
    var third = kind("{type: object}", Dialect.V3).at("/properties/metadata");
    assertFalse(third.path("description").asText().isEmpty());
    assertEquals("meta", third.at("/allOf/0/$ref").asText());
  }

  @Test
  void an_embedded_object_has_the_fields_of_all_objects() {
    var embedded = field("{type: object, x-kubernetes-embedded-resource: true, properties: {spec: {type: object}}}");
    assertEquals(List.of("spec", "apiVersion", "kind", "metadata"),
        embedded.path("properties").propertyStream().map(Map.Entry::getKey).toList());
    assertEquals(Yaml.node("[kind, apiVersion]"), embedded.path("required"));
  }
}

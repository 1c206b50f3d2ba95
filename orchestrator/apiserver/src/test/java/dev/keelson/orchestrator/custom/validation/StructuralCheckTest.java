package dev.keelson.orchestrator.custom.validation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.types.apiextensions.v1.CustomResourceDefinition;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which definitions are refused, and why. */
final class StructuralCheckTest {
  private static final String PATH = "spec.versions[0].schema.openAPIV3Schema.";
  private static final String ADVICE = " (try simplifying the rule, or adding maxItems, maxProperties, and maxLength"
      + " where arrays, maps, and strings are declared)";

  private static JsonNode definition(String properties) {
    return Yaml.object("{spec: {versions: [{name: v1, schema: {openAPIV3Schema: {type: object, properties: "
        + properties + "}}}]}}");
  }

  private static List<String> errors(JsonNode definition, JsonNode old) {
    return CrdVersionCheck.errors(CustomResourceDefinition.of(definition), CustomResourceDefinition.of(old),
        Release.V1_32).stream().map(FieldError::text)
        .map(text -> text.lines().findFirst().orElseThrow().replace(PATH, "").replace(ADVICE, "")
            .replaceFirst("apiextensions.ValidationRule\\{.*}:", "RULE:")).toList();
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      {a: {type: string, x-kubernetes-validations: [{rule: "self == 3"}]}} | properties[a].x-kubernetes-validations[0]\
      .rule: Invalid value: RULE: compilation failed: ERROR: <input>:1:6: found no matching overload for '_==_' \
      applied to '(string, int)'
      {a: {type: integer, x-kubernetes-validations: [{rule: "self + 1"}]}} | properties[a].x-kubernetes-validations[0]\
      .rule: Invalid value: RULE: cel expression must evaluate to a bool
      {a: {type: integer, x-kubernetes-validations: [{rule: "self > 1", messageExpression: "self"}]}} | properties[a].\
      x-kubernetes-validations[0].messageExpression: Invalid value: RULE: messageExpression must evaluate to a string
      {a: {type: integer, x-kubernetes-validations: [{rule: " "}]}} | properties[a].x-kubernetes-validations[0]\
      .rule: Required value: rule is not specified
      {a: {type: array, items: {type: string, x-kubernetes-validations: [{rule: "self.contains('x')"}]}}} \
      | properties[a].items.x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor \
      of more than 100x
      {a: {type: array, maxItems: 50, items: {type: string, x-kubernetes-validations: [{rule: "self.contains('x')"}]}}}\
       | properties[a].items.x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor \
      of 1.6x
      {a: {type: array, maxItems: 9, items: {type: integer, x-kubernetes-validations: [{rule: "self >= oldSelf"}]}}} \
      | properties[a].items.x-kubernetes-validations[0].rule: Invalid value: "self >= oldSelf": oldSelf cannot be used \
      on the uncorrelatable portion of the schema within properties[a]
      {a: {type: array, maxItems: 9, items: {type: array, maxItems: 9, items: {type: integer, \
      x-kubernetes-validations: [{rule: "self >= oldSelf"}]}}}} | \
      properties[a].items.items.x-kubernetes-validations[0].rule: Invalid value: \
      "self >= oldSelf": oldSelf cannot be used on the uncorrelatable portion of the schema within properties[a]
      """)
  void a_rule_must_be_one_and_cheap(String properties, String error) {
    assertEquals(error, errors(definition(properties), MissingNode.getInstance()).getFirst());
  }

  @Test
  void members_of_atomic_objects_are_compared_with_earlier_ones() {
    assertEquals(List.of(), errors(definition("{a: {type: object, x-kubernetes-map-type: atomic, properties: {b: {type:"
        + " integer, x-kubernetes-validations: [{rule: \"self == oldSelf\"}]}}}}"), MissingNode.getInstance()));
  }

  @Test
  void all_rules_together_must_be_cheap() {
    var rule = "x-kubernetes-validations: [{rule: \"self.all(x, x.contains('a'))\"}]}";
    var list = "{type: array, maxItems: 20, items: {type: string}, " + rule;
    var properties = new StringBuilder("{");
    for (int i = 0; i < 20; i++) {
      properties.append("p").append(i).append(": ").append(list).append(", ");
    }
    var errors = errors(definition(properties + "z: {type: string}}"), MissingNode.getInstance());
    assertEquals("spec.versions[0].schema.openAPIV3Schema: Forbidden: x-kubernetes-validations estimated rule cost"
        + " total for entire OpenAPIv3 schema exceeds budget by factor of 1.258308x", errors.getLast());
    assertEquals(5, errors.size(), "the four most expensive rules, and the sum");
  }

  @Test
  void what_is_stored_is_not_judged_again() {
    var stored = definition("{a: {type: string, x-kubernetes-validations: [{rule: 'self == 3'}]}}");
    assertEquals(1, errors(stored, MissingNode.getInstance()).size());
    assertEquals(List.of(), errors(stored, stored.deepCopy()));
  }

  @Test
  void a_rule_may_ask_for_what_may_be_missing() {
    assertEquals(List.of(), errors(definition("{a: {type: object, properties: {b: {type: string}},"
        + " x-kubernetes-validations: [{rule: \"self.?b.orValue('x') != ''\"}]}}"), MissingNode.getInstance()));
  }
}

package dev.keelson.orchestrator.custom.validation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.google.re2j.PatternSyntaxException;
import dev.keelson.orchestrator.cel.Patterns;
import dev.keelson.orchestrator.rules.check.FieldValue;
import java.util.List;
import java.util.Set;

/**
 * Checks that a schema is structural (KEP-2335): every value has one type, which no {@code allOf}, {@code anyOf},
 * {@code oneOf} or {@code not} changes, so that unknown fields can be pruned.
 */
final class Structure {
  static final String EMBEDDED = "x-kubernetes-embedded-resource";
  static final String OPEN = "x-kubernetes-preserve-unknown-fields";
  static final List<String> RESOURCE_FIELDS = List.of("apiVersion", "kind", "metadata");
  private static final String INT_OR_STRING = "x-kubernetes-int-or-string";

  /** Keywords that combined schemas must not have, by how the error describes their absence. */
  private static final List<String> EMPTY =
      List.of("type", "title", "description", "x-kubernetes-list-map-keys", "x-kubernetes-validations");
  private static final List<String> FALSE = List.of("nullable", OPEN, EMBEDDED, INT_OR_STRING);
  private static final List<String> UNDEFINED = List.of("default", "x-kubernetes-list-type", "x-kubernetes-map-type");

  private static final Set<String> METADATA_KEYWORDS =
      Set.of("type", "default", "properties", "example", "externalDocs");

  /** The only {@code anyOf} that may name types. */
  private static final JsonNode INTEGER_OR_STRING = types("integer", "string");

  private Structure() {}

  private static JsonNode types(String first, String second) {
    var types = JsonNodeFactory.instance.arrayNode();
    List.of(first, second).forEach(type -> types.addObject().put("type", type));
    return types;
  }

  static void check(FieldValue root) {
    node(root, "at the root");
    if (!root.at("type").blank() && !root.at("type").is("object")) {
      root.at("type").invalid("must be object at the root");
    }
    if (root.at("additionalProperties").present()) {
      root.at("additionalProperties").forbidden("must not be used at the root");
    }
    if (!root.at(EMBEDDED).flag()) {
      resourceFields(root);
    }
    var metadata = root.at("properties").key("metadata");
    if (!METADATA_KEYWORDS.containsAll(metadata.keys())
        || !Set.of("name", "generateName").containsAll(metadata.at("properties").keys())) {
      metadata.forbidden(
          "must not specify anything other than name and generateName, but metadata is implicitly specified");
    }
    Subschemas.combined(root).forEach(constraint -> declared(constraint, root));
  }

  /** Reports a missing or different type. */
  static void requireType(FieldValue schema, String type, String reason) {
    if (schema.at("type").blank()) {
      schema.at("type").required("must be " + type + " if " + reason);
    } else if (!schema.at("type").is(type)) {
      schema.at("type").invalid("must be " + type + " if " + reason);
    }
  }

  private static void node(FieldValue schema, String where) {
    if (schema.at(EMBEDDED).flag()) {
      embedded(schema);
    } else if (schema.at("type").blank() && !schema.at(INT_OR_STRING).flag() && !schema.at(OPEN).flag()) {
      schema.at("type").required("must not be empty " + where);
    }
    for (var keyword : List.of(OPEN, EMBEDDED)) {
      if (schema.at(INT_OR_STRING).flag() && schema.at(keyword).flag()) {
        schema.at(keyword).invalid("must be false if " + INT_OR_STRING + " is true");
      }
    }
    constraints(schema, true, true);
    schema.at("properties").entries().forEach(property -> node(property, "for specified object fields"));
    if (schema.at("additionalProperties").node().isObject()) {
      node(schema.at("additionalProperties"), "for specified object fields");
    }
    if (schema.at("items").node().isObject()) {
      node(schema.at("items"), "for specified array items");
    } else if (schema.at("type").is("array")) {
      schema.at("items").required("must be specified");
    }
  }

  private static void embedded(FieldValue schema) {
    requireType(schema, "object", EMBEDDED + " is true");
    if (schema.at("additionalProperties").present()) {
      schema.at("additionalProperties").forbidden("must not be used if " + EMBEDDED + " is set");
    }
    if (!schema.at(OPEN).flag() && schema.at("properties").blank()) {
      schema.at("properties").required("must not be empty if " + EMBEDDED + " is true without " + OPEN);
    }
    resourceFields(schema);
  }

  private static void resourceFields(FieldValue schema) {
    for (var name : RESOURCE_FIELDS) {
      var field = schema.at("properties").key(name);
      var type = name.equals("metadata") ? "object" : "string";
      if (field.present() && !field.at("type").is(type)) {
        field.at("type").invalid("must be " + type);
      }
    }
  }

  /**
   * Checks the pattern and the combined schemas.
   *
   * @param inAnyOf whether {@code anyOf} may be {@link #INTEGER_OR_STRING}
   * @param inAllOf whether the {@code anyOf} of the first {@code allOf} may
   */
  private static void constraints(FieldValue schema, boolean inAnyOf, boolean inAllOf) {
    pattern(schema.at("pattern"));
    if (!inAnyOf || !schema.at("anyOf").node().equals(INTEGER_OR_STRING)) {
      schema.at("anyOf").items().forEach(inner -> constraint(inner, false));
    }
    var all = schema.at("allOf").items();
    for (int i = 0; i < all.size(); i++) {
      constraint(all.get(i), inAllOf && i == 0);
    }
    schema.at("oneOf").items().forEach(inner -> constraint(inner, false));
    constraint(schema.at("not"), false);
  }

  private static void pattern(FieldValue pattern) {
    if (pattern.blank()) {
      return;
    }
    try {
      var _ = Patterns.compile(pattern.text());
    } catch (PatternSyntaxException wrong) {
      pattern.invalid("must be a valid regular expression, but isn't: " + wrong.getMessage());
    }
  }

  private static void constraint(FieldValue schema, boolean mayNameTypes) {
    if (!schema.node().isObject()) {
      return;
    }
    EMPTY.stream().map(schema::at).filter(value -> !value.blank()).forEach(value -> forbid(value, "empty"));
    FALSE.stream().map(schema::at).filter(FieldValue::flag).forEach(value -> forbid(value, "false"));
    UNDEFINED.stream().map(schema::at).filter(FieldValue::present).forEach(value -> forbid(value, "undefined"));
    var others = schema.at("additionalProperties");
    if (others.flag() || others.node().isObject()) {
      forbid(others, "undefined");
    }
    if (schema.at("properties").key("metadata").present()) {
      schema.at("properties").key("metadata").forbidden("must not be specified in a nested context");
    }
    constraints(schema, mayNameTypes, false);
    constraint(schema.at("items"), false);
    schema.at("properties").entries().forEach(property -> constraint(property, false));
  }

  private static void forbid(FieldValue keyword, String absent) {
    keyword.forbidden("must be " + absent + " to be structural");
  }

  /** What a combined schema constrains must be declared outside of it, or it would be pruned first. */
  private static void declared(FieldValue constraint, FieldValue schema) {
    if (!constraint.node().isObject()) {
      return;
    }
    if (!schema.node().isObject()) {
      schema.required("because it is defined in " + constraint.path());
      return;
    }
    Subschemas.combined(constraint).forEach(inner -> declared(inner, schema));
    declared(constraint.at("items"), schema.at("items"));
    constraint.at("properties").keys()
        .forEach(name -> declared(constraint.at("properties").key(name), schema.at("properties").key(name)));
  }
}

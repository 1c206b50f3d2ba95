package dev.keelson.orchestrator.custom.validation;

import com.google.re2j.PatternSyntaxException;
import dev.keelson.orchestrator.cel.Patterns;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.fields.apiextensions.v1.JSONSchemaPropsField;
import dev.keelson.orchestrator.types.apiextensions.v1.JSONSchemaProps;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Checks that a schema is structural (KEP-2335): every value has one type, which no {@code allOf}, {@code anyOf},
 * {@code oneOf} or {@code not} changes, so that unknown fields can be pruned.
 */
final class StructuralCheck {
  private static final String EMBEDDED = JSONSchemaProps.X_KUBERNETES_EMBEDDED_RESOURCE_FIELD;
  static final String PRESERVE_UNKNOWN = JSONSchemaProps.X_KUBERNETES_PRESERVE_UNKNOWN_FIELDS_FIELD;
  static final List<String> RESOURCE_FIELDS = List.of("apiVersion", "kind", "metadata");
  private static final String INT_OR_STRING = JSONSchemaProps.X_KUBERNETES_INT_OR_STRING_FIELD;

  private static final Set<String> METADATA_KEYWORDS =
      Set.of("type", "default", "properties", "example", "externalDocs");

  /** The only {@code anyOf} that may name types. */
  private static final List<JSONSchemaProps> INTEGER_OR_STRING =
      List.of(JSONSchemaProps.empty().setType("integer"), JSONSchemaProps.empty().setType("string"));

  private StructuralCheck() {}

  static void check(JSONSchemaPropsField root) {
    checkNode(root, "at the root");
    if (!root.type().blank() && !root.type().is("object")) {
      root.type().invalid("must be object at the root");
    }
    if (root.additionalProperties().present()) {
      root.additionalProperties().forbidden("must not be used at the root");
    }
    if (!root.xKubernetesEmbeddedResource().flag()) {
      checkResourceFields(root);
    }
    var metadata = root.properties().key("metadata");
    if (!METADATA_KEYWORDS.containsAll(metadata.keys())
        || !Set.of("name", "generateName").containsAll(metadata.properties().keys())) {
      metadata.forbidden(
          "must not specify anything other than name and generateName, but metadata is implicitly specified");
    }
    Subschemas.combined(root).forEach(constraint -> requireDeclared(constraint, root));
  }

  /** Reports a missing or different type. */
  static void requireType(JSONSchemaPropsField schema, String type, String reason) {
    if (schema.type().blank()) {
      schema.type().required("must be " + type + " if " + reason);
    } else if (!schema.type().is(type)) {
      schema.type().invalid("must be " + type + " if " + reason);
    }
  }

  private static void checkNode(JSONSchemaPropsField schema, String where) {
    if (schema.xKubernetesEmbeddedResource().flag()) {
      checkEmbedded(schema);
    } else if (schema.type().blank() && !schema.xKubernetesIntOrString().flag()
        && !schema.xKubernetesPreserveUnknownFields().flag()) {
      schema.type().required("must not be empty " + where);
    }
    for (var keyword : List.of(schema.xKubernetesPreserveUnknownFields(), schema.xKubernetesEmbeddedResource())) {
      if (schema.xKubernetesIntOrString().flag() && keyword.flag()) {
        keyword.invalid("must be false if " + INT_OR_STRING + " is true");
      }
    }
    checkConstraints(schema, true, true);
    schema.properties().forEach(property -> checkNode(property, "for specified object fields"));
    if (schema.additionalProperties().node().isObject()) {
      checkNode(JSONSchemaPropsField.of(schema.additionalProperties()), "for specified object fields");
    }
    if (schema.itemsField().node().isObject()) {
      checkNode(Subschemas.items(schema), "for specified array items");
    } else if (schema.type().is("array")) {
      schema.itemsField().required("must be specified");
    }
  }

  private static void checkEmbedded(JSONSchemaPropsField schema) {
    requireType(schema, "object", EMBEDDED + " is true");
    if (schema.additionalProperties().present()) {
      schema.additionalProperties().forbidden("must not be used if " + EMBEDDED + " is set");
    }
    if (!schema.xKubernetesPreserveUnknownFields().flag() && schema.properties().blank()) {
      schema.properties().required("must not be empty if " + EMBEDDED + " is true without " + PRESERVE_UNKNOWN);
    }
    checkResourceFields(schema);
  }

  private static void checkResourceFields(JSONSchemaPropsField schema) {
    for (var name : RESOURCE_FIELDS) {
      var field = schema.properties().key(name);
      var type = name.equals("metadata") ? "object" : "string";
      if (field.present() && !field.type().is(type)) {
        field.type().invalid("must be " + type);
      }
    }
  }

  /**
   * Checks the pattern and the combined schemas.
   *
   * @param inAnyOf whether {@code anyOf} may be {@link #INTEGER_OR_STRING}
   * @param inAllOf whether the {@code anyOf} of the first {@code allOf} may be that
   */
  private static void checkConstraints(JSONSchemaPropsField schema, boolean inAnyOf, boolean inAllOf) {
    checkPattern(schema.pattern());
    if (!inAnyOf || !schema.view().anyOf().equals(INTEGER_OR_STRING)) {
      schema.anyOf().forEach(inner -> checkConstraint(inner, false));
    }
    var all = schema.allOf();
    for (int i = 0; i < all.size(); i++) {
      checkConstraint(all.at(i), inAllOf && i == 0);
    }
    schema.oneOf().forEach(inner -> checkConstraint(inner, false));
    checkConstraint(schema.not(), false);
  }

  private static void checkPattern(FieldValue pattern) {
    if (pattern.blank()) {
      return;
    }
    try {
      var _ = Patterns.compile(pattern.text());
    } catch (PatternSyntaxException wrong) {
      pattern.invalid("must be a valid regular expression, but isn't: " + wrong.getMessage());
    }
  }

  private static void checkConstraint(JSONSchemaPropsField schema, boolean mayNameTypes) {
    if (!schema.node().isObject()) {
      return;
    }
    Stream.of(schema.type(), schema.title(), schema.description(), schema.xKubernetesListMapKeys(),
        schema.xKubernetesValidations()).filter(value -> !value.blank()).forEach(value -> forbid(value, "empty"));
    Stream.of(schema.nullable(), schema.xKubernetesPreserveUnknownFields(), schema.xKubernetesEmbeddedResource(),
        schema.xKubernetesIntOrString()).filter(FieldValue::flag).forEach(value -> forbid(value, "false"));
    Stream.of(schema.defaultValue(), schema.xKubernetesListType(), schema.xKubernetesMapType())
        .filter(FieldValue::present).forEach(value -> forbid(value, "undefined"));
    var others = schema.additionalProperties();
    if (others.flag() || others.node().isObject()) {
      forbid(others, "undefined");
    }
    if (schema.properties().key("metadata").present()) {
      schema.properties().key("metadata").forbidden("must not be specified in a nested context");
    }
    checkConstraints(schema, mayNameTypes, false);
    checkConstraint(Subschemas.items(schema), false);
    schema.properties().forEach(property -> checkConstraint(property, false));
  }

  private static void forbid(FieldValue keyword, String absent) {
    keyword.forbidden("must be " + absent + " to be structural");
  }

  /** Requires that each field in a combined schema is also declared outside of it, or it would be pruned first. */
  private static void requireDeclared(JSONSchemaPropsField constraint, JSONSchemaPropsField schema) {
    if (!constraint.node().isObject()) {
      return;
    }
    if (!schema.node().isObject()) {
      schema.required("because it is defined in " + constraint.path());
      return;
    }
    Subschemas.combined(constraint).forEach(inner -> requireDeclared(inner, schema));
    requireDeclared(Subschemas.items(constraint), Subschemas.items(schema));
    constraint.properties().keys()
        .forEach(name -> requireDeclared(constraint.properties().key(name), schema.properties().key(name)));
  }
}

package dev.keelson.orchestrator.custom.validation;

import com.google.common.base.CaseFormat;
import dev.keelson.orchestrator.rules.fields.apiextensions.v1.JSONSchemaPropsField;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Checks that a schema has only the keywords and values of JSON Schema that Kubernetes supports. */
final class Keywords {
  private static final Set<String> TYPES = Set.of("array", "boolean", "integer", "number", "object", "string");
  private static final List<String> UNSUPPORTED =
      List.of("id", "$schema", "$ref", "patternProperties", "dependencies", "additionalItems", "definitions");

  /** Other keywords at the root would relate the status to the rest of the object, which is written separately. */
  private static final List<String> WITH_STATUS = List.of("description", "type", "format", "title", "maximum",
      "exclusiveMaximum", "minimum", "exclusiveMinimum", "maxLength", "minLength", "pattern", "maxItems", "minItems",
      "uniqueItems", "multipleOf", "required", "items", "properties", "externalDocs", "example",
      StructuralCheck.PRESERVE_UNKNOWN, "x-kubernetes-validations");

  private Keywords() {}

  /**
   * The position of a subschema.
   *
   * @param noDefault why it cannot have a default; empty if it can
   */
  private record Position(boolean inResourceField, String noDefault) {}

  static void check(JSONSchemaPropsField root) {
    checkNode(root, new Position(false, ""), true);
  }

  static void checkRoot(JSONSchemaPropsField root) {
    if (root.nullable().flag()) {
      root.nullable().forbidden("nullable cannot be true at the root");
    }
  }

  /** Reports only the first problem, as Kubernetes does. */
  static void checkRootWithStatus(JSONSchemaPropsField root) {
    var condition = " at the root of the schema if the status subresource is enabled";
    boolean reference = root.id().present() || root.schema().present() || root.ref().present();
    if (!reference && !root.type().blank() && !root.type().is("object")) {
      root.type().invalid("only \"object\" is allowed as the type" + condition);
    } else if (!WITH_STATUS.containsAll(root.keys())) {
      var names = WITH_STATUS.stream().map(Keywords::goName).toList();
      root.invalidWithoutValue("only [" + String.join(" ", names) + "] fields are allowed" + condition);
    }
  }

  private static String goName(String keyword) {
    return keyword.startsWith("x-")
        ? "X" + CaseFormat.LOWER_HYPHEN.to(CaseFormat.UPPER_CAMEL, keyword.replace("x-kubernetes-", ""))
        : CaseFormat.LOWER_CAMEL.to(CaseFormat.UPPER_CAMEL, keyword);
  }

  /** Reports the first keyword that makes it pointless to check whether the schema is structural. */
  static void checkSupported(JSONSchemaPropsField root) {
    Subschemas.all(root).flatMap(schema -> unsupported(schema).stream()).findFirst()
        .ifPresent(problem -> root.invalid("", problem));
  }

  private static Optional<String> unsupported(JSONSchemaPropsField schema) {
    if (schema.xKubernetesPreserveUnknownFields().is("false")) {
      return Optional.of("internal error: '" + StructuralCheck.PRESERVE_UNKNOWN + "' must be true or undefined");
    }
    if (!schema.itemsField().items().isEmpty()) {
      return Optional.of("OpenAPIV3Schema 'items' must be a schema, but is an array");
    }
    return UNSUPPORTED.stream().filter(keyword -> schema.at(keyword).present())
        .filter(keyword -> !keyword.equals("$ref") || !schema.at(keyword).blank()).findFirst()
        .map(keyword -> "OpenAPIV3Schema '" + keyword.replace("$schema", "schema") + "' is not supported");
  }

  private static void checkNode(JSONSchemaPropsField schema, Position place, boolean root) {
    checkValues(schema);
    ListTypes.check(schema);
    var rules = schema.xKubernetesValidations();
    rules.forEach(RuleFieldCheck::check);
    if (rules.stream().anyMatch(rule -> !rule.fieldPath().blank())
        && schema.passes(value -> checkSupported(JSONSchemaPropsField.of(value)))) {
      rules.forEach(rule -> RuleFieldCheck.checkTarget(rule, schema));
    }
    if (schema.defaultValue().present() && !place.noDefault().isEmpty()) {
      schema.defaultValue().forbidden("must not be set " + place.noDefault());
    }
    boolean embedded = schema.xKubernetesEmbeddedResource().flag();
    if (embedded && place.inResourceField()) {
      schema.xKubernetesEmbeddedResource().forbidden("must not be used inside of resource meta");
    }
    for (var name : schema.properties().keys()) {
      var inner = (root || embedded) && StructuralCheck.RESOURCE_FIELDS.contains(name)
          ? new Position(true, root ? "in top-level " + name : place.noDefault()) : place;
      checkNode(schema.properties().key(name), inner, false);
    }
    for (var inner : Subschemas.unnamed(schema)) {
      boolean inMetadataMap = place.inResourceField() && inner.path().endsWith(".additionalProperties");
      checkNode(inner, inMetadataMap ? new Position(true, "inside additionalProperties applying to object metadata")
          : place, false);
    }
  }

  private static void checkValues(JSONSchemaPropsField schema) {
    var type = schema.type();
    if (!type.blank() && !TYPES.contains(type.text())) {
      type.unsupported(TYPES);
    }
    if (type.is("null")) {
      type.forbidden("type cannot be set to null, use nullable as an alternative");
    }
    UNSUPPORTED.stream().filter(keyword -> !keyword.equals("$schema") && schema.at(keyword).present())
        .forEach(keyword -> schema.at(keyword).forbidden(keyword + " is not supported"));
    if (!schema.itemsField().items().isEmpty()) {
      schema.itemsField().forbidden("items must be a schema object and not an array");
    }
    if (schema.uniqueItems().flag()) {
      schema.uniqueItems()
          .forbidden("uniqueItems cannot be set to true since the runtime complexity becomes quadratic");
    }
    var others = schema.additionalProperties();
    if (others.present() && !others.flag() && !schema.properties().blank()) {
      others.forbidden("additionalProperties and properties are mutual exclusive");
    }
    if (schema.xKubernetesPreserveUnknownFields().is("false")) {
      schema.xKubernetesPreserveUnknownFields().invalid("must be true or undefined");
    }
  }
}

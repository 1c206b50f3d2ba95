package dev.keelson.orchestrator.custom.validation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.fields.apiextensions.v1.JSONSchemaPropsField;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.types.apiextensions.v1.JSONSchemaProps;
import java.util.List;
import java.util.function.BiConsumer;

/** Checks that the defaults in a structural schema are valid values of it. */
final class DefaultValues {
  private static final JsonNode NOTHING = MissingNode.getInstance();

  private DefaultValues() {}

  static void check(JSONSchemaPropsField root) {
    var resource = root.view().shallowCopy().setXKubernetesEmbeddedResource(true);
    visit(root.with(resource.json()), false, (schema, inResourceField) -> {
      var value = schema.defaultValue();
      if (!inResourceField && hasUnknown(value.node(), schema.view(), false)) {
        value.invalid("must not have unknown fields");
      }
      report(value, new SchemaCheck(schema.view(), schema.release()).defaultErrors(value.node()));
    });
  }

  /** Call this only after the cost of the rules has been checked, which limits the work here. */
  static void checkRules(JSONSchemaPropsField root) {
    visit(root, false, (schema, _) -> report(schema.defaultValue(),
        new ObjectRules(schema.view(), schema.release()).errors(schema.defaultValue().node(), NOTHING)));
  }

  /** Visits the schemas that have a default. Like Kubernetes, it does not enter {@code additionalProperties}. */
  private static void visit(
      JSONSchemaPropsField schema, boolean inResourceField, BiConsumer<JSONSchemaPropsField, Boolean> action) {
    boolean embedded = schema.xKubernetesEmbeddedResource().flag();
    boolean within = inResourceField && !embedded;
    if (schema.defaultValue().present()) {
      action.accept(schema, within);
    }
    if (schema.itemsField().node().isObject()) {
      visit(Subschemas.items(schema), within, action);
    }
    for (var name : schema.properties().keys()) {
      boolean resourceField = embedded && StructuralCheck.RESOURCE_FIELDS.contains(name);
      visit(schema.properties().key(name), within || resourceField, action);
    }
  }

  private static void report(FieldValue value, List<FieldError> errors) {
    for (var error : errors) {
      boolean whole = error.path().isEmpty() || error.path().equals("<nil>");
      (whole ? value : value.at(error.path())).report(error);
    }
  }

  /** @param inOpenList whether the value is an item of a list that preserves unknown fields */
  private static boolean hasUnknown(JsonNode value, JSONSchemaProps schema, boolean inOpenList) {
    boolean open = inOpenList || schema.xKubernetesPreserveUnknownFields().orElse(false);
    if (value.isArray()) {
      return value.valueStream().anyMatch(item -> hasUnknown(item, Subschemas.items(schema), open));
    }
    return value.properties().stream().anyMatch(member -> {
      if (schema.xKubernetesEmbeddedResource() && StructuralCheck.RESOURCE_FIELDS.contains(member.getKey())) {
        return false;
      }
      var inner = Subschemas.member(schema, member.getKey());
      return inner.json().isMissingNode() ? !open : hasUnknown(member.getValue(), inner, false);
    });
  }
}

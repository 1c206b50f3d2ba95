package dev.keelson.orchestrator.custom.validation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.rules.check.Check;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.fields.apiextensions.v1.CustomResourceDefinitionSpecField;
import dev.keelson.orchestrator.rules.fields.apiextensions.v1.CustomResourceDefinitionVersionField;
import dev.keelson.orchestrator.rules.fields.apiextensions.v1.JSONSchemaPropsField;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.types.apiextensions.v1.CustomResourceDefinition;
import dev.keelson.orchestrator.types.apiextensions.v1.CustomResourceDefinitionSpec;
import dev.keelson.orchestrator.types.apiextensions.v1.CustomResourceDefinitionVersion;
import dev.keelson.orchestrator.types.apiextensions.v1.JSONSchemaProps;
import dev.keelson.orchestrator.types.apiextensions.v1.ValidationRule;
import dev.keelson.orchestrator.value.Trees;
import dev.keelson.orchestrator.view.KeyedList;
import dev.keelson.orchestrator.view.View;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Validates the versions of a CustomResourceDefinition: schemas, subresources, columns and selectable fields. Errors
 * that the stored CRD has too are not reported, because it may have been stored under more lenient rules and must
 * remain updatable. One request's thread uses an instance.
 */
public final class CrdVersionCheck {
  private final List<FieldError> errors = new ArrayList<>();
  private final List<CustomResourceDefinitionVersion> versions;
  private final KeyedList<CustomResourceDefinitionVersion> oldVersions;
  private final Release release;

  private CrdVersionCheck(CustomResourceDefinitionSpec spec, CustomResourceDefinitionSpec old, Release release) {
    this.versions = spec.versions();
    this.oldVersions = old.versions();
    this.release = release;
  }

  /** Validates a CRD; {@code old} is absent on creation. */
  public static List<FieldError> errors(
      CustomResourceDefinition definition, CustomResourceDefinition old, Release release) {
    var spec = definition.spec();
    var check = new CrdVersionCheck(spec, old.spec(), release);
    if (spec.preserveUnknownFields() && !old.spec().preserveUnknownFields()) {
      check.checkPreserveUnknownFields(CustomResourceDefinitionSpecField.of(check.value("spec", spec, check.errors)));
    }
    check.checkSchemas();
    check.checkField(version -> version.subresources().json(), VersionFields::checkScale);
    check.checkField(version -> version.additionalPrinterColumns().json(), VersionFields::checkColumns);
    check.checkField(version -> version.selectableFields().json(), VersionFields::checkSelectable);
    return check.errors;
  }

  private void checkPreserveUnknownFields(CustomResourceDefinitionSpecField spec) {
    if (spec.versions().stream().flatMap(version -> Subschemas.all(version.schema().openAPIV3Schema()))
        .anyMatch(schema -> schema.defaultValue().present())) {
      spec.preserveUnknownFields().invalid("must be false in order to use defaults in the schema");
    }
    if (!spec.conversion().strategy().is("None")) {
      spec.conversion().strategy().invalid("must be None if spec.preserveUnknownFields is true");
    }
  }

  /** Kubernetes validates a field that all versions share once, and reports it under the path that v1beta1 had. */
  private boolean isShared(Function<CustomResourceDefinitionVersion, JsonNode> field) {
    return release.atLeast(Release.V1_33) && !versions.isEmpty()
        && versions.stream().map(field).allMatch(value -> Trees.same(value, field.apply(versions.getFirst())));
  }

  private void checkField(
      Function<CustomResourceDefinitionVersion, JsonNode> field, Check<CustomResourceDefinitionVersionField> check) {
    boolean shared = isShared(field);
    for (int i = 0; i < versions.size() && errors.size() < FieldError.REPORTED_MAX; i++) {
      var version = versions.get(i);
      if (!field.apply(version).isMissingNode()) {
        // Shared selectable fields are still checked against each version's schema.
        newErrors(shared ? "spec" : "spec.versions[" + i + "]", version, counterpart(version),
                value -> check.on(CustomResourceDefinitionVersionField.of(value)))
            .stream().filter(error -> !errors.contains(error)).forEach(errors::add);
      }
    }
  }

  private void checkSchemas() {
    if (isShared(version -> version.schema().json())) {
      checkSchema("spec.validation", versions.get(0), versions.stream().anyMatch(CrdVersionCheck::hasStatus));
      return;
    }
    for (int i = 0; i < versions.size() && errors.size() < FieldError.REPORTED_MAX; i++) {
      checkSchema("spec.versions[" + i + "].schema", versions.get(i), hasStatus(versions.get(i)));
    }
  }

  private void checkSchema(String parent, CustomResourceDefinitionVersion version, boolean status) {
    var path = parent + ".openAPIV3Schema";
    var schema = schemaOf(version);
    if (!schema.isPresent()) {
      return;
    }
    var old = schemaOf(counterpart(version));
    int before = errors.size();
    if (status) {
      boolean hadStatus = oldVersions.stream().anyMatch(CrdVersionCheck::hasStatus);
      errors.addAll(newSchemaErrors(path, schema, hadStatus ? old : JSONSchemaProps.ABSENT,
          Keywords::checkRootWithStatus));
    }
    if (oldVersions.stream().anyMatch(stored -> schemaOf(stored).sameAs(schema))) {
      return;
    }
    errors.addAll(newSchemaErrors(path, schema, old, Keywords::checkRoot));
    var keywords = newSchemaErrors(path, schema, old, Keywords::check);
    var unsupported = newSchemaErrors(path, schema, old, Keywords::checkSupported);
    boolean structural = unsupported.isEmpty()
        && passes(path, schema, old, StructuralCheck::check) && passes(path, schema, old, DefaultValues::check);
    errors.addAll(keywords);
    if (structural) {
      errors.addAll(CelRuleCheck.errors(path, schema, keywords, storedExpressions(), release));
    }
    if (errors.size() == before) {
      errors.addAll(unsupported.isEmpty() ? newSchemaErrors(path, schema, old, DefaultValues::checkRules)
          : unsupported);
    }
  }

  private List<String> storedExpressions() {
    return Stream.of(ValidationRule.RULE_FIELD, ValidationRule.MESSAGE_EXPRESSION_FIELD)
        .flatMap(field -> oldVersions.json().findValuesAsText(field).stream()).toList();
  }

  private boolean passes(String path, JSONSchemaProps schema, JSONSchemaProps old, Check<JSONSchemaPropsField> check) {
    return !errors.addAll(newSchemaErrors(path, schema, old, check));
  }

  private List<FieldError> newSchemaErrors(
      String path, JSONSchemaProps schema, JSONSchemaProps old, Check<JSONSchemaPropsField> check) {
    return newErrors(path, schema, old, value -> check.on(JSONSchemaPropsField.of(value)));
  }

  /** Returns the errors of a value that the old value does not have as well. */
  private List<FieldError> newErrors(String path, View value, View old, Check<FieldValue> check) {
    var found = new ArrayList<FieldError>();
    check.on(value(path, value, found));
    // A full list may hide new errors behind the old ones.
    if (!found.isEmpty() && old.isPresent() && (found.size() < FieldError.REPORTED_MAX || value.sameAs(old))) {
      var known = new ArrayList<FieldError>();
      check.on(value(path, old, known));
      found.removeAll(new HashSet<>(known));
    }
    return found;
  }

  private FieldValue value(String path, View value, List<FieldError> found) {
    return FieldValue.of(MissingNode.getInstance(), found, release).at(path).with(value.json());
  }

  /** Returns the stored version of the same name, or else the storage version, which new ones usually copy. */
  private CustomResourceDefinitionVersion counterpart(CustomResourceDefinitionVersion version) {
    return oldVersions.find(version.name())
        .or(() -> oldVersions.stream().filter(CustomResourceDefinitionVersion::storage).findFirst())
        .orElse(CustomResourceDefinitionVersion.ABSENT);
  }

  private static JSONSchemaProps schemaOf(CustomResourceDefinitionVersion version) {
    return version.schema().openAPIV3Schema();
  }

  private static boolean hasStatus(CustomResourceDefinitionVersion version) {
    return version.subresources().hasStatus();
  }
}

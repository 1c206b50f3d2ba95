package dev.keelson.orchestrator.custom.validation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.types.apiextensions.v1.JSONSchemaProps;
import dev.keelson.orchestrator.value.Trees;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Validates values against one schema. Thread-safe. */
public final class SchemaCheck {
  private final JSONSchemaProps schema;
  private final StringCheck texts;
  private final Release release;

  public SchemaCheck(JSONSchemaProps schema, Release release) {
    this.release = release;
    this.texts = new StringCheck(release);
    this.schema = schema;
  }

  /**
   * Validates an object. Values that an update leaves unchanged are accepted, so that objects can still be updated and
   * deleted after the schema has become stricter (KEP-4008, ratcheting).
   *
   * @param old missing when the object is new
   */
  public List<FieldError> errors(JsonNode object, JsonNode old) {
    // A schema may admit only some versions or kinds, whatever the old object had.
    var before = old.isObject() ? Trees.shallowCopy(old).remove(List.of("apiVersion", "kind")) : old;
    return withExtensions(errors("", object, before, schema), object, old);
  }

  /** Validates a write to the status. Kubernetes validates the status alone, so its messages have relative paths. */
  List<FieldError> statusErrors(JsonNode object, JsonNode old) {
    var errors = new ArrayList<FieldError>();
    var inner = schema.properties().getOrZero("status");
    if (object.has("status") && inner.isPresent()) {
      errors("", object.path("status"), old.path("status"), inner).stream().map(SchemaErrors::inStatus)
          .forEach(errors::add);
    }
    return withExtensions(errors, object, old);
  }

  /** Adds the errors of embedded resources and list types. Kubernetes accepts duplicates if the old object had any. */
  private List<FieldError> withExtensions(List<FieldError> errors, JsonNode object, JsonNode old) {
    walk("", object, old, schema, errors, embedded(errors));
    var duplicates = duplicates(object, old);
    if (!duplicates.isEmpty() && duplicates(old, MissingNode.getInstance()).isEmpty()) {
      errors.addAll(duplicates);
    }
    return errors;
  }

  /** Validates a default. As in Kubernetes, other errors are reported only if its embedded resources are valid. */
  List<FieldError> defaultErrors(JsonNode value) {
    var errors = new ArrayList<FieldError>();
    withExtensions(errors, value, MissingNode.getInstance());
    return errors.isEmpty() ? errors("", value, schema) : errors;
  }

  /** A check of an object or list. Its errors name the key of a map in brackets, unlike those of the keywords. */
  private interface Extension {
    void check(String path, JsonNode value, JSONSchemaProps schema);
  }

  private Extension embedded(List<FieldError> errors) {
    return (path, value, inner) -> {
      if (value.isObject() && inner.xKubernetesEmbeddedResource()) {
        EmbeddedResources.check(path.isEmpty() ? "" : path + ".", value, errors, release);
      }
    };
  }

  private List<FieldError> duplicates(JsonNode object, JsonNode old) {
    var errors = new ArrayList<FieldError>();
    walk("", object, old, schema, errors, (path, value, inner) -> {
      if (value.isArray()) {
        DuplicateItems.check(path, value, inner, errors);
      }
    });
    return errors;
  }

  /** Visits the objects and lists that have changed, until there are enough errors. */
  private static void walk(
      String path, JsonNode value, JsonNode old, JSONSchemaProps schema, List<FieldError> errors, Extension extension) {
    if (!value.isContainerNode() || !schema.isPresent() || errors.size() >= FieldError.REPORTED_MAX
        || Trees.same(value, old)) {
      return;
    }
    extension.check(path, value, schema);
    for (int i = 0; value.isArray() && i < value.size(); i++) {
      var before = Correlation.counterpart(value.get(i), old, schema);
      walk(path + "[" + i + "]", value.get(i), before, Subschemas.items(schema), errors, extension);
    }
    var prefix = path.isEmpty() ? "" : path + ".";
    value.forEachEntry((name, member) -> {
      var property = schema.properties().getOrZero(name);
      walk(property.isPresent() ? prefix + name : path + "[" + name + "]", member, old.path(name),
          property.isPresent() ? property : Subschemas.values(schema), errors, extension);
    });
  }

  /** Validates a value without ratcheting, as needed for the alternatives of anyOf, oneOf, allOf and not. */
  private List<FieldError> errors(String path, JsonNode value, JSONSchemaProps schema) {
    return errors(path, value, MissingNode.getInstance(), schema);
  }

  private List<FieldError> errors(String path, JsonNode value, JsonNode old, JSONSchemaProps schema) {
    var errors = new ArrayList<FieldError>();
    if (Correlation.isUnchanged(value, old, schema)) {
      return errors;
    }
    if (!value.isNull() || !schema.nullable()) {
      Types.mismatch(path, value, schema).ifPresent(errors::add);
    }
    if (schema.hasEnum() && schema.enumValue().stream().noneMatch(allowed -> Types.same(allowed, value))) {
      errors.add(SchemaErrors.notSupported(path, value, schema.enumValue()));
    }
    switch (value.getNodeType()) {
      case STRING -> texts.check(path, value.textValue(), schema, errors);
      case NUMBER -> NumberBounds.check(path, value, schema, errors, release);
      case OBJECT -> checkMembers(path, value, old, schema, errors);
      case ARRAY -> checkItems(path, value, old, schema, errors);
      case BOOLEAN, NULL, MISSING, POJO, BINARY -> { }
    }
    if (!value.isNull()) {
      checkAlternatives(path, value, schema, errors);
    }
    return errors;
  }

  private void checkMembers(String path, JsonNode object, JsonNode old, JSONSchemaProps schema,
      List<FieldError> errors) {
    Sizes.checkPropertyCount(path, object.size(), schema, errors);
    var prefix = path.isEmpty() ? "" : path + ".";
    for (var name : schema.required()) {
      if (!object.has(name)) {
        errors.add(FieldError.required(prefix + name, ""));
      }
    }
    for (var member : object.properties()) {
      var name = member.getKey();
      var inner = Subschemas.member(schema, name);
      if (inner.isPresent() && errors.size() < FieldError.REPORTED_MAX) {
        errors.addAll(errors(prefix + name, member.getValue(), old.path(name), inner));
      }
    }
  }

  private void checkItems(String path, JsonNode list, JsonNode old, JSONSchemaProps schema, List<FieldError> errors) {
    Sizes.checkItemCount(path, list.size(), schema, errors);
    var inner = Subschemas.items(schema);
    for (int i = 0; inner.isPresent() && i < list.size() && errors.size() < FieldError.REPORTED_MAX; i++) {
      var before = Correlation.counterpart(list.get(i), old, schema);
      errors.addAll(errors(path + "[" + i + "]", list.get(i), before, inner));
    }
  }

  private void checkAlternatives(String path, JsonNode value, JSONSchemaProps schema, List<FieldError> errors) {
    if (schema.hasAnyOf()) {
      checkAnyOf(path, value, schema.anyOf(), errors);
    }
    if (schema.hasOneOf()) {
      var tried = schema.oneOf().stream().map(each -> errors(path, value, each)).toList();
      long valid = tried.stream().filter(List::isEmpty).count();
      if (valid != 1) {
        errors.add(SchemaErrors.withoutPath(path, "must validate one and only one schema (oneOf). "
            + (valid == 0 ? "Found none valid" : "Found " + valid + " valid alternatives")));
      }
      if (valid == 0) {
        errors.addAll(closest(tried));
      }
    }
    if (schema.hasAllOf()) {
      var wrong = schema.allOf().stream().flatMap(each -> errors(path, value, each).stream()).toList();
      if (!wrong.isEmpty()) {
        errors.add(SchemaErrors.withoutPath(path, "must validate all the schemas (allOf)"));
        errors.addAll(wrong);
      }
    }
    if (schema.hasNot() && errors(path, value, schema.not()).isEmpty()) {
      errors.add(SchemaErrors.withoutPath(path, "must not validate the schema (not)"));
    }
  }

  private void checkAnyOf(String path, JsonNode value, List<JSONSchemaProps> schemas, List<FieldError> errors) {
    var tried = new ArrayList<List<FieldError>>();
    for (var schema : schemas) {
      tried.add(errors(path, value, schema));
      if (tried.getLast().isEmpty()) {
        return;
      }
    }
    errors.add(SchemaErrors.withoutPath(path, "must validate at least one schema (anyOf)"));
    errors.addAll(closest(tried));
  }

  /** The alternative with the fewest errors was most likely meant. */
  private static List<FieldError> closest(List<List<FieldError>> alternatives) {
    return alternatives.stream().min(Comparator.comparingInt(List::size)).orElse(List.of());
  }
}

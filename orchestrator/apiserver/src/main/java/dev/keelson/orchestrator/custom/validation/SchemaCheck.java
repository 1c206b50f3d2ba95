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

/** Validates values against one schema. Immutable except for cached patterns; any thread. */
public final class SchemaCheck {
  private final JSONSchemaProps schema;
  private final Texts texts;
  private final Release release;

  public SchemaCheck(JSONSchemaProps schema, Release release) {
    this.release = release;
    this.texts = new Texts(release);
    this.schema = schema;
  }

  /**
   * What is wrong with an object; empty when all is well. What an update leaves as it was is not refused: the schema
   * may have become stricter since, and such objects must still be worked with, and end (KEP-4008, ratcheting).
   *
   * @param old missing when the object is new
   */
  public List<FieldError> errors(JsonNode object, JsonNode old) {
    var errors = errors("", object, old, schema);
    extensions("", object, old, schema, errors);
    return errors;
  }

  /** Of a default, whose other errors Kubernetes reports only if its embedded resources are valid. */
  List<FieldError> defaultErrors(JsonNode value) {
    var errors = new ArrayList<FieldError>();
    extensions("", value, MissingNode.getInstance(), schema, errors);
    return errors.isEmpty() ? errors("", value, schema) : errors;
  }

  /** Checks list types and embedded resources. Their errors name the key of a map in brackets, unlike the others. */
  private void extensions(String path, JsonNode value, JsonNode old, JSONSchemaProps schema, List<FieldError> errors) {
    if (!value.isContainerNode() || !schema.isPresent() || errors.size() >= FieldError.REPORTED_MAX
        || Trees.same(value, old)) {
      return;
    }
    var prefix = path.isEmpty() ? "" : path + ".";
    if (value.isArray()) {
      Doubles.check(path, value, schema, errors);
      for (int i = 0; i < value.size(); i++) {
        var before = ObjectRules.counterpart(value.get(i), old, schema);
        extensions(path + "[" + i + "]", value.get(i), before, Subschemas.items(schema), errors);
      }
    } else if (schema.xKubernetesEmbeddedResource()) {
      Embedded.check(prefix, value, errors, release);
    }
    value.forEachEntry((name, member) -> {
      var property = schema.properties().getOrZero(name);
      extensions(property.isPresent() ? prefix + name : path + "[" + name + "]", member, old.path(name),
          property.isPresent() ? property : Subschemas.values(schema), errors);
    });
  }

  /** Of an alternative, which is tried on the whole value. */
  private List<FieldError> errors(String path, JsonNode value, JSONSchemaProps schema) {
    return errors(path, value, MissingNode.getInstance(), schema);
  }

  private List<FieldError> errors(String path, JsonNode value, JsonNode old, JSONSchemaProps schema) {
    var errors = new ArrayList<FieldError>();
    if (Trees.same(value, old)) {
      return errors;
    }
    if (!value.isNull() || !schema.nullable()) {
      Types.mismatch(path, value, schema).ifPresent(errors::add);
    }
    if (schema.hasEnum() && schema.enumValue().stream().noneMatch(allowed -> Types.same(allowed, value))) {
      errors.add(Wording.notSupported(path, value, schema.enumValue()));
    }
    switch (value.getNodeType()) {
      case STRING -> texts.check(path, value.textValue(), schema, errors);
      case NUMBER -> Amounts.check(path, value, schema, errors, release);
      case OBJECT -> members(path, value, old, schema, errors);
      case ARRAY -> items(path, value, old, schema, errors);
      case BOOLEAN, NULL, MISSING, POJO, BINARY -> { }
    }
    if (!value.isNull()) {
      alternatives(path, value, schema, errors);
    }
    return errors;
  }

  private void members(String path, JsonNode object, JsonNode old, JSONSchemaProps schema, List<FieldError> errors) {
    Sizes.members(path, object.size(), schema, errors);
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

  private void items(String path, JsonNode list, JsonNode old, JSONSchemaProps schema, List<FieldError> errors) {
    Sizes.items(path, list.size(), schema, errors);
    var inner = Subschemas.items(schema);
    for (int i = 0; inner.isPresent() && i < list.size() && errors.size() < FieldError.REPORTED_MAX; i++) {
      var before = ObjectRules.counterpart(list.get(i), old, schema);
      errors.addAll(errors(path + "[" + i + "]", list.get(i), before, inner));
    }
  }

  private void alternatives(String path, JsonNode value, JSONSchemaProps schema, List<FieldError> errors) {
    if (schema.hasAnyOf()) {
      anyOf(path, value, schema.anyOf(), errors);
    }
    if (schema.hasOneOf()) {
      var tried = schema.oneOf().stream().map(each -> errors(path, value, each)).toList();
      long valid = tried.stream().filter(List::isEmpty).count();
      if (valid != 1) {
        errors.add(Wording.whole(path, "must validate one and only one schema (oneOf). "
            + (valid == 0 ? "Found none valid" : "Found " + valid + " valid alternatives")));
      }
      if (valid == 0) {
        errors.addAll(closest(tried));
      }
    }
    if (schema.hasAllOf()) {
      var wrong = schema.allOf().stream().flatMap(each -> errors(path, value, each).stream()).toList();
      if (!wrong.isEmpty()) {
        errors.add(Wording.whole(path, "must validate all the schemas (allOf)"));
        errors.addAll(wrong);
      }
    }
    if (schema.hasNot() && errors(path, value, schema.not()).isEmpty()) {
      errors.add(Wording.whole(path, "must not validate the schema (not)"));
    }
  }

  private void anyOf(String path, JsonNode value, List<JSONSchemaProps> schemas, List<FieldError> errors) {
    var tried = new ArrayList<List<FieldError>>();
    for (var schema : schemas) {
      tried.add(errors(path, value, schema));
      if (tried.getLast().isEmpty()) {
        return;
      }
    }
    errors.add(Wording.whole(path, "must validate at least one schema (anyOf)"));
    errors.addAll(closest(tried));
  }

  /** The alternative with the fewest errors was most likely meant. */
  private static List<FieldError> closest(List<List<FieldError>> alternatives) {
    return alternatives.stream().min(Comparator.comparingInt(List::size)).orElse(List.of());
  }
}

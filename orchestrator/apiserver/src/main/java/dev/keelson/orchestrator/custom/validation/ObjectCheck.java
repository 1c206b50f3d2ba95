package dev.keelson.orchestrator.custom.validation;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.types.apiextensions.v1.JSONSchemaProps;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Validates objects against a schema: first their structure, then the rules, which rely on it. */
public final class ObjectCheck {
  /** After one of these errors, a rule could not be evaluated. */
  private static final Set<String> BLOCKING = Set.of("FieldValueNotSupported", "FieldValueRequired",
      "FieldValueTooLong", "FieldValueTooMany", "FieldValueTypeInvalid");

  private final SchemaCheck schemaCheck;
  private final Optional<ObjectRules> rules;

  public ObjectCheck(JSONSchemaProps schema, Release release) {
    this.schemaCheck = new SchemaCheck(schema, release);
    this.rules = ObjectRules.hasRules(schema) ? Optional.of(new ObjectRules(schema, release)) : Optional.empty();
  }

  /** Validates an object; {@code old} is missing when the object is new. */
  public List<FieldError> errors(JsonNode object, JsonNode old) {
    return withRules(schemaCheck.errors(object, old), object, old);
  }

  public List<FieldError> statusErrors(JsonNode object, JsonNode old) {
    return withRules(schemaCheck.statusErrors(object, old), object, old);
  }

  private List<FieldError> withRules(List<FieldError> schemaErrors, JsonNode object, JsonNode old) {
    var errors = new ArrayList<>(schemaErrors);
    if (rules.isPresent()) {
      if (errors.stream().map(FieldError::reason).anyMatch(BLOCKING::contains)) {
        errors.add(FieldError.invalid("<nil>", "null", "some validation rules were not checked because the object was"
            + " invalid; correct the existing errors to complete validation"));
      } else {
        errors.addAll(rules.get().errors(object, old));
      }
    }
    return errors;
  }
}

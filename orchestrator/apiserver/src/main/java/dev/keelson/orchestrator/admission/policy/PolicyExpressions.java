package dev.keelson.orchestrator.admission.policy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.admission.match.ExpressionCheck;
import dev.keelson.orchestrator.admission.match.Vocabulary;
import dev.keelson.orchestrator.cel.BadExpression;
import dev.keelson.orchestrator.cel.Language;
import dev.keelson.orchestrator.cel.type.Declared;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.status.FieldError;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Validates the expressions of a policy before it is stored. */
public final class PolicyExpressions {
  private final List<FieldError> errors = new ArrayList<>();
  private final JsonNode spec;

  private PolicyExpressions(JsonNode spec) {
    this.spec = spec;
  }

  /**
   * What is wrong with them.
   *
   * @param old missing when the policy is new; what it says as well is not judged again
   */
  public static List<FieldError> errors(JsonNode policy, JsonNode old, Release release) {
    var expressions = new PolicyExpressions(policy.path("spec"));
    if (!policy.path("spec").equals(old.path("spec"))) {
      expressions.validations(ExpressionCheck.language(old, release), old, release);
    }
    return expressions.errors;
  }

  /** The same for a MutatingAdmissionPolicy. */
  public static List<FieldError> ofMutating(JsonNode policy, JsonNode old, Release release) {
    var expressions = new PolicyExpressions(policy.path("spec"));
    if (!policy.path("spec").equals(old.path("spec"))) {
      expressions.mutations(ExpressionCheck.language(old, release));
    }
    return expressions.errors;
  }

  private void validations(Language strict, JsonNode old, Release release) {
    if (spec.path("validations").isEmpty() && spec.path("auditAnnotations").isEmpty()) {
      errors.add(FieldError.required("spec.validations",
          "validations or auditAnnotations must contain at least one item"));
    }
    var language = variables(conditions(strict));
    check("validations", "expression", "bool", language);
    check("validations", "messageExpression", "string", language);
    if (release.atLeast(Release.V1_33)) {
      auditValues(language, old.findValuesAsText("valueExpression"));
    }
  }

  /** Earlier versions of Keelson stored these unchecked, so a stored one stays valid. */
  private void auditValues(Language language, List<String> stored) {
    for (int i = 0; i < spec.path("auditAnnotations").size(); i++) {
      var path = "spec.auditAnnotations[" + i + "].valueExpression";
      var expression = spec.path("auditAnnotations").get(i).path("valueExpression").asText();
      if (!stored.contains(expression)) {
        auditValue(path, expression, language).ifPresent(errors::add);
      }
    }
  }

  private static Optional<FieldError> auditValue(String path, String expression, Language language) {
    if (expression.isBlank()) {
      return Optional.of(FieldError.required(path, "valueExpression is not specified"));
    }
    try {
      var type = language.examine(expression).type();
      return List.of("string", "null_type", "dyn").contains(type) ? Optional.empty() : Optional.of(
          FieldError.invalid(path, expression, "must evaluate to one of [string null_type] but got " + type));
    } catch (BadExpression wrong) {
      return Optional.of(ExpressionCheck.invalid(path, expression, wrong));
    }
  }

  private void mutations(Language strict) {
    var language = variables(conditions(strict).withMutations());
    for (int i = 0; i < spec.path("mutations").size(); i++) {
      var mutation = spec.path("mutations").get(i);
      boolean json = mutation.path("patchType").asText().equals("JSONPatch");
      var field = json ? "jsonPatch" : "applyConfiguration";
      if (mutation.has(field)) {
        ExpressionCheck.error("spec.mutations[" + i + "]." + field + ".expression",
            mutation.path(field).path("expression").asText(), json ? "list(JSONPatch)" : "Object", language)
            .ifPresent(errors::add);
      }
    }
  }

  /** Checks the match conditions, and returns their language. */
  private Language conditions(Language strict) {
    var language = spec.path("paramKind").isObject()
        ? strict.with(Map.of(Vocabulary.PARAMETERS, Declared.ANY)) : strict;
    check("matchConditions", "expression", "bool", language);
    return language;
  }

  /** Checks the variables, and returns the language that has them. */
  private Language variables(Language language) {
    var variables = new Variables(language);
    for (int i = 0; i < spec.path("variables").size(); i++) {
      var variable = spec.path("variables").get(i);
      try {
        variables.add(variable);
      } catch (BadExpression wrong) {
        errors.add(ExpressionCheck.invalid(
            "spec.variables[" + i + "].expression", variable.path("expression").asText(), wrong));
      }
    }
    return variables.language();
  }

  private void check(String list, String field, String type, Language language) {
    errors.addAll(ExpressionCheck.errors("spec." + list, spec.path(list), field, type, language));
  }
}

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
      expressions.validations(ExpressionCheck.language(old, release));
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

  private void validations(Language strict) {
    if (spec.path("validations").isEmpty() && spec.path("auditAnnotations").isEmpty()) {
      errors.add(FieldError.required("spec.validations",
          "validations or auditAnnotations must contain at least one item"));
    }
    var language = variables(conditions(strict));
    check("validations", "expression", "bool", language);
    check("validations", "messageExpression", "string", language);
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

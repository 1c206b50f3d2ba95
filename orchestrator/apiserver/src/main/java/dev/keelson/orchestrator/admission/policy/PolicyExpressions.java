package dev.keelson.orchestrator.admission.policy;

import dev.keelson.orchestrator.admission.match.AdmissionEnvironments;
import dev.keelson.orchestrator.admission.match.ExpressionCheck;
import dev.keelson.orchestrator.cel.BadExpression;
import dev.keelson.orchestrator.cel.CelEnvironment;
import dev.keelson.orchestrator.cel.type.DeclType;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.types.admissionregistration.v1.AuditAnnotation;
import dev.keelson.orchestrator.types.admissionregistration.v1.MatchCondition;
import dev.keelson.orchestrator.types.admissionregistration.v1.MutatingAdmissionPolicy;
import dev.keelson.orchestrator.types.admissionregistration.v1.MutatingAdmissionPolicySpec;
import dev.keelson.orchestrator.types.admissionregistration.v1.ParamKind;
import dev.keelson.orchestrator.types.admissionregistration.v1.PatchType;
import dev.keelson.orchestrator.types.admissionregistration.v1.ValidatingAdmissionPolicy;
import dev.keelson.orchestrator.types.admissionregistration.v1.ValidatingAdmissionPolicySpec;
import dev.keelson.orchestrator.types.admissionregistration.v1.Validation;
import dev.keelson.orchestrator.types.admissionregistration.v1.Variable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Validates the expressions of a policy before it is stored. */
public final class PolicyExpressions {
  private final List<FieldError> errors = new ArrayList<>();

  private PolicyExpressions() {}

  /** Validates a policy's expressions, unless its spec is unchanged. {@code old} is absent for a new policy. */
  public static List<FieldError> errors(
      ValidatingAdmissionPolicy policy, ValidatingAdmissionPolicy old, Release release) {
    var expressions = new PolicyExpressions();
    if (!policy.spec().equals(old.spec())) {
      expressions.validations(policy.spec(), old, release);
    }
    return expressions.errors;
  }

  public static List<FieldError> mutatingErrors(
      MutatingAdmissionPolicy policy, MutatingAdmissionPolicy old, Release release) {
    var expressions = new PolicyExpressions();
    if (!policy.spec().equals(old.spec())) {
      expressions.mutations(policy.spec(), ExpressionCheck.environment(old, release));
    }
    return expressions.errors;
  }

  private void validations(ValidatingAdmissionPolicySpec spec, ValidatingAdmissionPolicy old, Release release) {
    if (spec.validations().isEmpty() && spec.auditAnnotations().isEmpty()) {
      errors.add(FieldError.required("spec.validations",
          "validations or auditAnnotations must contain at least one item"));
    }
    var language = variables(spec.variables(),
        conditions(spec.matchConditions(), spec.paramKind(), ExpressionCheck.environment(old, release)));
    check("validations", spec.validations().stream().map(Validation::expression), "expression", "bool", language);
    check("validations", spec.validations().stream().map(Validation::messageExpression), "messageExpression", "string",
        language);
    if (release.atLeast(Release.V1_33)) {
      auditValues(spec.auditAnnotations(), language, old.json().findValuesAsText("valueExpression"));
    }
  }

  /** Checks only new value expressions, because earlier versions of Keelson stored them unchecked. */
  private void auditValues(List<AuditAnnotation> annotations, CelEnvironment language, List<String> stored) {
    for (int i = 0; i < annotations.size(); i++) {
      var path = "spec.auditAnnotations[" + i + "].valueExpression";
      var expression = annotations.get(i).valueExpression();
      if (!stored.contains(expression)) {
        auditValue(path, expression, language).ifPresent(errors::add);
      }
    }
  }

  private static Optional<FieldError> auditValue(String path, String expression, CelEnvironment language) {
    if (expression.isBlank()) {
      return Optional.of(FieldError.required(path, "valueExpression is not specified"));
    }
    try {
      var type = language.typeCheck(expression).type();
      return List.of("string", "null_type", "dyn").contains(type) ? Optional.empty() : Optional.of(
          FieldError.invalid(path, expression, "must evaluate to one of [string null_type] but got " + type));
    } catch (BadExpression e) {
      return Optional.of(ExpressionCheck.invalid(path, expression, e));
    }
  }

  private void mutations(MutatingAdmissionPolicySpec spec, CelEnvironment strict) {
    var language = variables(spec.variables(),
        conditions(spec.matchConditions(), spec.paramKind(), strict).withMutations());
    for (int i = 0; i < spec.mutations().size(); i++) {
      var mutation = spec.mutations().get(i);
      boolean json = mutation.patchType() == PatchType.JSON_PATCH;
      var field = json ? "jsonPatch" : "applyConfiguration";
      if (json ? mutation.hasJsonPatch() : mutation.hasApplyConfiguration()) {
        ExpressionCheck.error("spec.mutations[" + i + "]." + field + ".expression",
            json ? mutation.jsonPatch().expression() : mutation.applyConfiguration().expression(),
            json ? "list(JSONPatch)" : "Object", language).ifPresent(errors::add);
      }
    }
  }

  /** Checks the match conditions, and returns their CEL environment. */
  private CelEnvironment conditions(List<MatchCondition> conditions, ParamKind parameters, CelEnvironment strict) {
    var language = parameters.isPresent() ? strict.with(Map.of(AdmissionEnvironments.PARAMETERS, DeclType.ANY))
        : strict;
    check("matchConditions", conditions.stream().map(MatchCondition::expression), "expression", "bool", language);
    return language;
  }

  /** Checks the variables, and returns the CEL environment that declares them. */
  private CelEnvironment variables(List<Variable> declared, CelEnvironment language) {
    var variables = new Variables(language);
    for (int i = 0; i < declared.size(); i++) {
      var variable = declared.get(i);
      try {
        variables.add(variable);
      } catch (BadExpression e) {
        errors.add(ExpressionCheck.invalid("spec.variables[" + i + "].expression", variable.expression(), e));
      }
    }
    return variables.language();
  }

  private void check(String list, Stream<String> expressions, String field, String type, CelEnvironment language) {
    errors.addAll(ExpressionCheck.errors("spec." + list, expressions.toList(), field, type, language));
  }
}

package dev.keelson.orchestrator.admission.policy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.orchestrator.admission.match.EvaluationContext;
import dev.keelson.orchestrator.audit.AuditContext;
import dev.keelson.orchestrator.audit.AuditLevel;
import dev.keelson.orchestrator.cel.BadExpression;
import dev.keelson.orchestrator.cel.Budget;
import dev.keelson.orchestrator.cel.Expression;
import dev.keelson.orchestrator.types.admissionregistration.v1.ValidatingAdmissionPolicy;
import dev.keelson.orchestrator.types.admissionregistration.v1.ValidatingAdmissionPolicyBinding;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;

/**
 * Adds a policy's annotations to audit events. The expressions run only for requests that are recorded. They have a
 * budget of their own and never reject a write, so that the audit policy does not affect what is admitted.
 *
 * @param expressions the value expression of each annotation key
 */
record AuditAnnotations(String policy, Map<String, Expression> expressions) {
  private static final int VALUE_MAX = 10 << 10;

  static AuditAnnotations of(ValidatingAdmissionPolicy policy) {
    var expressions = new LinkedHashMap<String, Expression>();
    policy.spec().auditAnnotations().forEach(each ->
        expressions.put(each.key(), EvaluationContext.compile(each.valueExpression())));
    return new AuditAnnotations(policy.name(), expressions);
  }

  void evaluate(Function<Budget, Map<String, Object>> scope) {
    if (expressions.isEmpty() || !AuditContext.current().records(AuditLevel.METADATA)) {
      return;
    }
    var budget = new Budget(Budget.RULES);
    var variables = scope.apply(budget);
    expressions.forEach((key, expression) -> {
      var value = value(expression, variables, budget);
      if (!value.isEmpty()) {
        AuditContext.current().annotate(policy + "/" + key, value.substring(0, Math.min(value.length(), VALUE_MAX)));
      }
    });
  }

  private static String value(Expression expression, Map<String, Object> variables, Budget budget) {
    try {
      return expression.evaluate(variables, budget) instanceof String text ? text.strip() : "";
    } catch (BadExpression failed) {
      return "expression '" + expression + "' resulted in error: " + failed.text();
    }
  }

  /** Records a failed validation whose binding has the action Audit. */
  void recordFailure(ValidatingAdmissionPolicyBinding binding, int index, String message) {
    var failures = JsonNodeFactory.instance.arrayNode();
    failures.addObject().put("message", message).put("policy", policy).put("binding", binding.name())
        .put("expressionIndex", index).set("validationActions", binding.spec().validationActions().json());
    AuditContext.current().annotate("validation.policy.admission.k8s.io/validation_failure", failures.toString());
  }
}

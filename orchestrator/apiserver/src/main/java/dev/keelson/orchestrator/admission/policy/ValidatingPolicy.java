package dev.keelson.orchestrator.admission.policy;

import dev.keelson.orchestrator.admission.match.EvaluationContext;
import dev.keelson.orchestrator.admission.match.MatchConditions;
import dev.keelson.orchestrator.admission.match.MatchScope;
import dev.keelson.orchestrator.cel.BadExpression;
import dev.keelson.orchestrator.cel.Budget;
import dev.keelson.orchestrator.cel.Expression;
import dev.keelson.orchestrator.types.admissionregistration.v1.FailurePolicyType;
import dev.keelson.orchestrator.types.admissionregistration.v1.ParamKind;
import dev.keelson.orchestrator.types.admissionregistration.v1.ValidatingAdmissionPolicy;
import dev.keelson.orchestrator.types.admissionregistration.v1.Validation;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A ValidatingAdmissionPolicy with its expressions compiled.
 *
 * @param strict whether a write is refused when an expression fails
 */
record ValidatingPolicy(
    String name,
    ParamKind paramKind,
    MatchScope scope,
    MatchConditions conditions,
    Map<String, Expression> variables,
    List<Check> validations,
    AuditAnnotations annotations,
    boolean strict) {
  /** A validation of a policy, with the message for its failure. */
  record Check(Expression expression, Optional<Expression> messageExpression, String message, String reason) {
    static Check of(Validation validation) {
      var messageText = validation.messageExpression();
      return new Check(EvaluationContext.compile(validation.expression()),
          messageText.isEmpty() ? Optional.empty() : Optional.of(EvaluationContext.compile(messageText)),
          validation.message(), validation.reason().orElse("Invalid"));
    }

    String failureMessage(Map<String, Object> variables, Budget budget) {
      try {
        var evaluated = messageExpression.map(each -> each.evaluate(variables, budget).toString().strip()).orElse("");
        if (!evaluated.isEmpty()) {
          return evaluated;
        }
      } catch (Budget.Spent spent) {
        throw spent;
      } catch (BadExpression _) {
        return staticMessage();
      }
      return staticMessage();
    }

    private String staticMessage() {
      return message.isEmpty() ? "failed expression: " + expression.toString().strip() : message.strip();
    }
  }

  static ValidatingPolicy of(ValidatingAdmissionPolicy policy) {
    var spec = policy.spec();
    var variables = new LinkedHashMap<String, Expression>();
    spec.variables().forEach(variable -> variables.put(variable.name(),
        EvaluationContext.compile(variable.expression())));
    return new ValidatingPolicy(policy.name(), spec.paramKind(),
        MatchScope.ofResources(spec.matchConstraints()), MatchConditions.of(spec.matchConditions()),
        variables,
        spec.validations().stream().map(Check::of).toList(),
        AuditAnnotations.of(policy),
        spec.failurePolicy() != FailurePolicyType.IGNORE);
  }

  /** Returns the CEL variables plus the policy's own, which are evaluated on first use. */
  Map<String, Object> withVariables(Map<String, Object> context, Budget budget) {
    var all = new HashMap<>(context);
    all.put("variables", new LazyVariables(variables, all, budget));
    return all;
  }
}

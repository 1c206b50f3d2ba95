package dev.keelson.orchestrator.admission.policy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.admission.match.EvaluationContext;
import dev.keelson.orchestrator.admission.match.MatchConditions;
import dev.keelson.orchestrator.admission.match.MatchScope;
import dev.keelson.orchestrator.cel.BadExpression;
import dev.keelson.orchestrator.cel.Budget;
import dev.keelson.orchestrator.cel.Expression;
import dev.keelson.orchestrator.object.Metadata;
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
record Policy(
    String name,
    JsonNode paramKind,
    MatchScope interest,
    MatchConditions conditions,
    Map<String, Expression> variables,
    List<Validation> validations,
    AuditAnnotations annotations,
    boolean strict) {
  /** A validation of a policy, with the message for its failure. */
  record Validation(Expression expression, Optional<Expression> messageExpression, String message, String reason) {
    static Validation of(JsonNode validation) {
      var spoken = validation.path("messageExpression").asText("");
      return new Validation(EvaluationContext.compile(validation.path("expression").asText()),
          spoken.isEmpty() ? Optional.empty() : Optional.of(EvaluationContext.compile(spoken)),
          validation.path("message").asText(""), validation.path("reason").asText("Invalid"));
    }

    String text(Map<String, Object> variables, Budget budget) {
      try {
        var evaluated = messageExpression.map(each -> each.evaluate(variables, budget).toString().strip()).orElse("");
        if (!evaluated.isEmpty()) {
          return evaluated;
        }
      } catch (Budget.Spent spent) {
        throw spent;
      } catch (BadExpression _) {
        return plain();
      }
      return plain();
    }

    private String plain() {
      return message.isEmpty() ? "failed expression: " + expression.toString().strip() : message.strip();
    }
  }

  static Policy of(ObjectNode policy) {
    var spec = policy.path("spec");
    var variables = new LinkedHashMap<String, Expression>();
    spec.path("variables").forEach(variable -> variables.put(variable.path("name").asText(),
        EvaluationContext.compile(variable.path("expression").asText())));
    return new Policy(Metadata.name(policy), spec.path("paramKind"),
        MatchScope.ofResources(spec.path("matchConstraints")), MatchConditions.of(spec.path("matchConditions")),
        variables,
        spec.path("validations").valueStream().map(Validation::of).toList(),
        AuditAnnotations.of(policy),
        !spec.path("failurePolicy").asText().equals("Ignore"));
  }

  /** With the policy's own variables, each evaluated when it is first asked for. */
  Map<String, Object> with(Map<String, Object> circumstances, Budget budget) {
    var all = new HashMap<>(circumstances);
    all.put("variables", new LazyVariables(variables, all, budget));
    return all;
  }
}

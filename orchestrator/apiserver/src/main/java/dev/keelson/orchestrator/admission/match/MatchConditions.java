package dev.keelson.orchestrator.admission.match;

import dev.keelson.orchestrator.cel.BadExpression;
import dev.keelson.orchestrator.cel.Budget;
import dev.keelson.orchestrator.cel.Expression;
import dev.keelson.orchestrator.types.admissionregistration.v1.MatchCondition;
import java.util.List;
import java.util.Map;

/** Expressions that must all be true for a write to match. */
public final class MatchConditions {
  private final List<Expression> conditions;

  private MatchConditions(List<Expression> conditions) {
    this.conditions = conditions;
  }

  public static MatchConditions of(List<MatchCondition> conditions) {
    return new MatchConditions(conditions.stream()
        .map(condition -> EvaluationContext.compile(condition.expression())).toList());
  }

  /**
   * Whether all conditions are true. A false condition takes precedence over an error in another.
   *
   * @throws BadExpression if a condition fails and none is false
   */
  public boolean allTrue(Map<String, Object> variables) {
    var budget = new Budget(Budget.CONDITIONS);
    BadExpression failure = null;
    for (var condition : conditions) {
      try {
        if (!condition.isTrue(variables, budget)) {
          return false;
        }
      } catch (Budget.Spent spent) {
        throw spent;
      } catch (BadExpression failed) {
        failure = failed;
      }
    }
    if (failure != null) {
      throw failure;
    }
    return true;
  }
}

package dev.keelson.orchestrator.cel;

import dev.cel.runtime.CelEvaluationException;
import dev.keelson.orchestrator.cel.cost.Meter;
import java.util.Map;
import java.util.regex.Pattern;

/** A compiled CEL expression. Thread-safe. */
public final class Expression {
  private final String text;
  private final Program program;

  @FunctionalInterface
  interface Program {
    Object run(Map<String, ?> variables, Meter meter) throws CelEvaluationException;
  }

  Expression(String text, Program program) {
    this.text = text;
    this.program = program;
  }

  /**
   * Evaluates the expression and charges its cost to the budget.
   *
   * @param variables values converted by {@link Values}
   * @throws BadExpression if evaluation fails
   * @throws Budget.Spent if a cost limit is exceeded
   */
  public Object evaluate(Map<String, ?> variables, Budget budget) {
    var meter = new Meter();
    try {
      var result = meter.run(() -> program.run(variables, meter));
      charge(meter, budget);
      return result;
    } catch (CelEvaluationException failed) {
      charge(meter, budget);
      // If a function rejects its arguments, only the cause has the reason.
      var why = failed.getCause() instanceof IllegalArgumentException refused ? refused : failed;
      throw new BadExpression(String.valueOf(why.getMessage()));
    }
  }

  private static void charge(Meter meter, Budget budget) {
    budget.spend(meter.cost());
    if (meter.isExceeded()) {
      throw Budget.Spent.perCallLimit();
    }
  }

  /** Whether the expression evaluates to true. A non-boolean result counts as false. */
  public boolean isTrue(Map<String, ?> variables, Budget budget) {
    return Boolean.TRUE.equals(evaluate(variables, budget));
  }

  public boolean mentions(String variable) {
    return Pattern.compile("\\b" + Pattern.quote(variable) + "\\b").matcher(text).find();
  }

  @Override
  public String toString() {
    return text;
  }
}

package dev.keelson.orchestrator.cel;

import dev.cel.runtime.CelEvaluationException;
import dev.keelson.orchestrator.cel.cost.Meter;
import java.util.Map;
import java.util.regex.Pattern;

/** A compiled expression. */
public final class Expression {
  private final String text;
  private final Program program;

  /** What the language made of the text. */
  @FunctionalInterface
  interface Program {
    Object run(Map<String, ?> variables, Meter meter) throws CelEvaluationException;
  }

  Expression(String text, Program program) {
    this.text = text;
    this.program = program;
  }

  /**
   * Evaluates it.
   *
   * @param variables as {@link Values} makes them
   * @param budget pays for it
   * @throws BadExpression when that fails
   * @throws Budget.Spent when it costs too much
   */
  public Object evaluate(Map<String, ?> variables, Budget budget) {
    var meter = new Meter();
    try {
      var result = meter.during(() -> program.run(variables, meter));
      pay(meter, budget);
      return result;
    } catch (CelEvaluationException failed) {
      pay(meter, budget);
      // Of a function that refuses its arguments, the language only says that it has failed.
      var why = failed.getCause() instanceof IllegalArgumentException refused ? refused : failed;
      throw new BadExpression(String.valueOf(why.getMessage()));
    }
  }

  private static void pay(Meter meter, Budget budget) {
    budget.spend(meter.cost());
    if (meter.isExceeded()) {
      throw Budget.Spent.byOne();
    }
  }

  /** Whether it says yes; what is no boolean does not. */
  public boolean holds(Map<String, ?> variables, Budget budget) {
    return Boolean.TRUE.equals(evaluate(variables, budget));
  }

  /** Whether the variable is in the text. */
  public boolean mentions(String variable) {
    return Pattern.compile("\\b" + Pattern.quote(variable) + "\\b").matcher(text).find();
  }

  @Override
  public String toString() {
    return text;
  }
}

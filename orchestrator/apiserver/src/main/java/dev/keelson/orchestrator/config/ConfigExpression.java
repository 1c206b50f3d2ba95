package dev.keelson.orchestrator.config;

import dev.keelson.orchestrator.cel.BadExpression;
import dev.keelson.orchestrator.cel.Budget;
import dev.keelson.orchestrator.cel.CelEnvironment;
import dev.keelson.orchestrator.cel.Expression;
import java.util.List;
import java.util.Map;

/** A CEL expression in a configuration file. */
public record ConfigExpression(String path, Expression expression) {
  /** Compiles the expression in a node. {@code types} are the allowed result types, as CEL names them. */
  public static ConfigExpression compile(ConfigNode node, CelEnvironment language, String... types) {
    try {
      var type = language.typeCheck(node.requiredText()).type();
      if (!type.equals("dyn") && !List.of(types).contains(type)) {
        throw node.invalid("must evaluate to " + types[0] + ", not " + type);
      }
      return new ConfigExpression(node.path(), language.compile(node.text()));
    } catch (BadExpression wrong) {
      throw node.invalid("compilation failed: " + wrong.text().lines().findFirst().orElse(""));
    }
  }

  /** Evaluates the expression. A {@link BadExpression} from here includes its path in the file. */
  public Object evaluate(Map<String, ?> variables) {
    try {
      return expression.evaluate(variables, new Budget(Budget.CONDITIONS));
    } catch (BadExpression failed) {
      throw new BadExpression(path + ": " + failed.text());
    }
  }

  /** Evaluates a condition. Fails like {@link #evaluate}, and also if the result is not a boolean. */
  public boolean holds(Map<String, ?> variables) {
    if (evaluate(variables) instanceof Boolean result) {
      return result;
    }
    throw new BadExpression(path + " must evaluate to bool");
  }
}

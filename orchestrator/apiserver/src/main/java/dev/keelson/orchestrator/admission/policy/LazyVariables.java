package dev.keelson.orchestrator.admission.policy;

import dev.keelson.orchestrator.cel.Budget;
import dev.keelson.orchestrator.cel.Expression;
import java.util.AbstractMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A policy's variables, evaluated on first use so that an unused one cannot fail. Used by one request's thread. */
final class LazyVariables extends AbstractMap<String, Object> {
  private final Map<String, Expression> expressions;
  private final Map<String, Object> context;
  private final Budget budget;
  private final Map<Expression, Object> known = new HashMap<>();

  /** @param context all CEL variables, including this map, because a variable may use earlier ones */
  LazyVariables(Map<String, Expression> expressions, Map<String, Object> context, Budget budget) {
    this.expressions = expressions;
    this.context = context;
    this.budget = budget;
  }

  @Override
  public boolean containsKey(@Nullable Object name) {
    return expressions.containsKey(name);
  }

  @Override
  public @Nullable Object get(@Nullable Object name) {
    var expression = expressions.get(name);
    return expression == null ? null : value(expression);
  }

  private Object value(Expression expression) {
    var cached = known.get(expression);
    if (cached != null) {
      return cached;
    }
    var value = expression.evaluate(context, budget);
    known.put(expression, value);
    return value;
  }

  @Override
  public Set<Entry<String, Object>> entrySet() {
    return expressions.entrySet().stream().map(each -> Map.entry(each.getKey(), value(each.getValue())))
        .collect(Collectors.toSet());
  }
}

package dev.keelson.orchestrator.quota;

import dev.keelson.orchestrator.types.core.v1.ResourceQuota;
import dev.keelson.orchestrator.types.core.v1.ResourceQuotaScope;
import dev.keelson.orchestrator.types.core.v1.ScopeSelectorOperator;
import java.util.ArrayList;
import java.util.List;

/** A scope of a quota: a condition for its objects. */
public record Scope(ResourceQuotaScope name, ScopeSelectorOperator operator, List<String> values) {
  /** Returns the quota's scopes and the expressions of its scope selector. */
  public static List<Scope> of(ResourceQuota quota) {
    var scopes = new ArrayList<Scope>();
    for (var name : quota.spec().scopes()) {
      scopes.add(new Scope(name, ScopeSelectorOperator.EXISTS, List.of()));
    }
    for (var expression : quota.spec().scopeSelector().matchExpressions()) {
      scopes.add(new Scope(expression.scopeName(), expression.operator(), List.copyOf(expression.values())));
    }
    return scopes;
  }

  /** Whether a value matches the scope; an empty value means that there is none. */
  boolean matches(String value) {
    return switch (operator) {
      case EXISTS -> !value.isEmpty();
      case DOES_NOT_EXIST -> value.isEmpty();
      case IN -> !value.isEmpty() && values.contains(value);
      // As with labels, a missing value matches NotIn.
      case NOT_IN -> !values.contains(value);
      default -> false;
    };
  }
}

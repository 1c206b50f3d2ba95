package dev.keelson.orchestrator.custom.validation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.keelson.orchestrator.cel.BadExpression;
import dev.keelson.orchestrator.cel.Budget;
import dev.keelson.orchestrator.cel.CelEnvironment;
import dev.keelson.orchestrator.cel.Expression;
import dev.keelson.orchestrator.cel.Values;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.types.apiextensions.v1.JSONSchemaProps;
import dev.keelson.orchestrator.types.apiextensions.v1.ValidationRule;
import dev.keelson.orchestrator.value.Trees;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Evaluates the CEL rules of a schema ({@code x-kubernetes-validations}), compiling each on first use. Thread-safe. */
public final class ObjectRules {
  private static final String SELF = "self";
  private static final String OLD = "oldSelf";
  private static final JsonNode NOTHING = MissingNode.getInstance();

  private final JSONSchemaProps schema;
  private final Release release;
  private final Map<String, Expression> expressions = new ConcurrentHashMap<>();

  /** Built lazily and only once, because that is slow. */
  private static final class Shared {
    static final CelEnvironment LANGUAGE = new CelEnvironment(Set.of(SELF, OLD));
  }

  public ObjectRules(JSONSchemaProps schema, Release release) {
    this.release = release;
    this.schema = schema;
  }

  /** Whether a schema has rules anywhere. */
  public static boolean hasRules(JSONSchemaProps schema) {
    return schema.isPresent() && (schema.hasXKubernetesValidations()
        || schema.properties().values().stream().anyMatch(ObjectRules::hasRules)
        || hasRules(Subschemas.items(schema)) || hasRules(Subschemas.values(schema)));
  }

  /** Returns an error for each rule that the object violates; {@code old} is missing when the object is new. */
  public List<FieldError> errors(JsonNode object, JsonNode old) {
    var errors = new ArrayList<FieldError>();
    check("", object, old, schema, new Findings(errors, new Budget(Budget.RULES)));
    return errors;
  }

  /** The errors and the remaining cost budget for one object. */
  private record Findings(List<FieldError> errors, Budget budget) {}

  private void check(String path, JsonNode value, JsonNode old, JSONSchemaProps schema, Findings findings) {
    for (var rule : schema.xKubernetesValidations()) {
      if (findings.budget().isSpent()) {
        return;
      }
      evaluateRule(path, value, old, schema, rule, findings.budget()).ifPresent(findings.errors()::add);
    }
    var prefix = path.isEmpty() ? "" : path + ".";
    for (var member : value.properties()) {
      var name = member.getKey();
      var inner = Subschemas.member(schema, name);
      if (inner.isPresent()) {
        var childPath = schema.properties().containsKey(name) ? prefix + name : path + "[" + name + "]";
        check(childPath, member.getValue(), old.path(name), inner, findings);
      }
    }
    boolean kept = value.isArray() && Trees.same(value, old);
    for (int i = 0; value.isArray() && i < value.size(); i++) {
      var before = kept ? old.path(i) : Correlation.counterpart(value.get(i), old, schema);
      check(path + "[" + i + "]", value.get(i), before, Subschemas.items(schema), findings);
    }
  }

  private Optional<FieldError> evaluateRule(
      String path, JsonNode value, JsonNode before, JSONSchemaProps schema, ValidationRule rule, Budget budget) {
    if (value.isNull()) {
      return Optional.empty(); // only the parent's rules can check a null
    }
    var old = before.isNull() ? NOTHING : before;
    try {
      var expression = compiled(rule.rule());
      boolean oldSelfIsOptional = rule.optionalOldSelf().orElse(false);
      // A transition rule needs an old value. Any other rule is skipped for an unchanged value (ratcheting).
      if (expression.mentions(OLD) ? old.isMissingNode() && !oldSelfIsOptional
          : Correlation.isUnchanged(value, old, schema)) {
        return Optional.empty();
      }
      var variables = new HashMap<String, Object>();
      variables.put(SELF, Values.of(value, schema));
      variables.put(OLD, oldSelfIsOptional ? Optional.of(old).filter(oldValue -> !oldValue.isMissingNode())
          .map(oldValue -> Values.of(oldValue, schema)) : Values.of(old, schema));
      return expression.isTrue(variables, budget) ? Optional.empty()
          : Optional.of(
              error(path, value, schema, rule,
                  evaluatedMessage(rule, variables, budget).orElseGet(() -> message(rule))));
    } catch (Budget.Spent spent) {
      budget.exhaust();
      return Optional.of(invalid(path, schema, spent.text(message(rule))));
    } catch (BadExpression wrong) {
      return Optional.of(invalid(path, schema, wrong.text() + " evaluating rule: " + message(rule)));
    }
  }

  private Expression compiled(String text) {
    return expressions.computeIfAbsent(text, Shared.LANGUAGE::compile);
  }

  private FieldError error(String path, JsonNode value, JSONSchemaProps schema, ValidationRule rule, String message) {
    var childPath = FieldPaths.inError(path, rule.fieldPath(), schema);
    return switch (rule.reason()) {
      case FIELD_VALUE_FORBIDDEN -> FieldError.forbidden(childPath, message);
      case FIELD_VALUE_REQUIRED -> FieldError.required(childPath, message);
      case FIELD_VALUE_DUPLICATE -> {
        var error = violation(childPath, value, schema, message);
        yield new FieldError(childPath, "FieldValueDuplicate", error.body().replaceFirst("Invalid", "Duplicate"));
      }
      default -> violation(childPath, value, schema, message);
    };
  }

  /** Since 1.35, Kubernetes shows a scalar itself, and nothing of an object or list. */
  private FieldError violation(String path, JsonNode value, JSONSchemaProps schema, String message) {
    if (!release.atLeast(Release.V1_35)) {
      return invalid(path, schema, message);
    }
    var field = path.isEmpty() ? "<nil>" : path;
    return value.isContainerNode() ? FieldError.invalid(field, message) : FieldError.invalid(field, value, message);
  }

  /** Evaluates {@code messageExpression}; empty if it is absent, blank or fails. */
  private Optional<String> evaluatedMessage(ValidationRule rule, Map<String, Object> variables, Budget budget) {
    var text = rule.messageExpression();
    try {
      return text.isEmpty()
          ? Optional.empty()
          : Optional.of(compiled(text).evaluate(variables, budget).toString().strip())
          .filter(evaluated -> !evaluated.isEmpty());
    } catch (Budget.Spent spent) {
      throw spent;
    } catch (BadExpression _) {
      return Optional.empty();
    }
  }

  private static String message(ValidationRule rule) {
    var message = rule.message();
    return message.isEmpty() ? "failed rule: " + rule.rule().strip() : message;
  }

  /** Kubernetes shows the type, as values may be large. */
  private static FieldError invalid(String path, JSONSchemaProps schema, String message) {
    return FieldError.invalid(path.isEmpty() ? "<nil>" : path, schema.hasType() ? schema.type() : "object", message);
  }
}

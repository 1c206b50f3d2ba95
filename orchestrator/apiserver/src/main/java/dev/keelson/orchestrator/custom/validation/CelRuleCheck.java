package dev.keelson.orchestrator.custom.validation;

import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.common.math.LongMath;
import dev.keelson.orchestrator.cel.BadExpression;
import dev.keelson.orchestrator.cel.CelEnvironment;
import dev.keelson.orchestrator.cel.CheckedExpression;
import dev.keelson.orchestrator.cel.type.DeclType;
import dev.keelson.orchestrator.cel.type.SchemaTypes;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.types.apiextensions.v1.JSONSchemaProps;
import dev.keelson.orchestrator.types.apiextensions.v1.ValidationRule;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Checks that the rules in a CRD's schema can be compiled, and are not too expensive (apiextensions' validation). One
 * request's thread uses an instance.
 */
final class CelRuleCheck {
  /** The highest estimated cost of one rule, over all values in an object that it applies to. */
  private static final long RULE_COST_MAX = 10_000_000;

  /** The highest estimated cost of all rules of a schema. */
  private static final long SCHEMA_COST_MAX = 100_000_000;

  /** The number of rules that the error names when the total cost is too high. */
  private static final int NAMED_MAX = 4;

  private static final String RULES = JSONSchemaProps.X_KUBERNETES_VALIDATIONS_FIELD;
  private static final String SELF = "self";
  private static final String OLD = "oldSelf";

  private final List<FieldError> errors = new ArrayList<>();
  private final List<Costly> costly = new ArrayList<>();
  private final CelEnvironment libraries;
  private final List<FieldError> keywordErrors;
  private final Release release;
  private long total;

  private record Costly(String path, long cost) {}

  /**
   * A part of a schema.
   *
   * @param times how often its value can occur in one object; empty if an enclosing list or map is unbounded
   * @param whole whether it is a complete API object, with kind and metadata
   * @param loose the path of an enclosing list whose items cannot be matched with old ones; may be empty
   */
  private record Place(String path, Optional<Long> times, boolean whole, String loose) {
    Place inner(String step, JSONSchemaProps schema, Optional<Long> factor, boolean comparable) {
      return new Place(path + step, times.flatMap(own -> factor.map(more -> LongMath.saturatedMultiply(own, more))),
          schema.xKubernetesEmbeddedResource(), comparable || !loose.isEmpty() ? loose : path);
    }
  }

  private CelRuleCheck(List<FieldError> keywordErrors, List<String> stored, Release release) {
    this.libraries = new CelEnvironment(Map.of(), release).withStored(stored);
    this.keywordErrors = keywordErrors;
    this.release = release;
  }

  /**
   * Validates the rules of a structural schema.
   *
   * @param keywordErrors the errors already found in its keywords; the rules at and above them are not compiled
   * @param stored the expressions of the old CRD
   */
  static List<FieldError> errors(
      String path, JSONSchemaProps schema, List<FieldError> keywordErrors, List<String> stored, Release release) {
    if (!ObjectRules.hasRules(schema)) {
      return List.of();
    }
    var definitions = new CelRuleCheck(keywordErrors, stored, release);
    definitions.checkNode(new Place(path, Optional.of(1L), true, ""), schema);
    definitions.checkTotalCost(path);
    return definitions.errors;
  }

  private void checkNode(Place place, JSONSchemaProps schema) {
    schema.properties().forEach((name, property) ->
        checkNode(place.inner(".properties[" + name + "]", property, Optional.of(1L), true), property));
    var values = Subschemas.values(schema);
    if (values.isPresent()) {
      checkNode(place.inner(".additionalProperties", values, limit(schema.maxProperties()), true), values);
    }
    var items = Subschemas.items(schema);
    if (items.isPresent()) {
      boolean keyed = schema.xKubernetesListType().orElse("").equals("map");
      checkNode(place.inner(".items", items, limit(schema.maxItems()), keyed), items);
    }
    if (!schema.xKubernetesValidations().isEmpty()
        && keywordErrors.stream().noneMatch(error -> error.path().startsWith(place.path() + "."))) {
      SchemaTypes.of("selfType", schema, place.whole()).ifPresentOrElse(
          type -> checkRules(place, schema.xKubernetesValidations(), type),
          () -> errors.add(new FieldError(place.path() + "." + RULES, "InternalError",
              "Internal error: internal error: failed to construct type information for x-kubernetes-validations rules:"
                  + " unable to convert structural schema to CEL declarations")));
    }
  }

  private static Optional<Long> limit(OptionalLong most) {
    return most.isPresent() ? Optional.of(Math.max(0, most.getAsLong())) : Optional.empty();
  }

  private void checkRules(Place place, List<ValidationRule> rules, DeclType type) {
    var language = libraries.with(Map.of(SELF, type, OLD, type));
    for (int i = 0; i < rules.size(); i++) {
      var rule = rules.get(i);
      var path = place.path() + "." + RULES + "[" + i + "]";
      var ruleLanguage = rule.optionalOldSelf().orElse(false)
          ? language.with(Map.of(OLD, type.optional())) : language;
      checkRule(place, path, rule, ruleLanguage, type);
    }
  }

  private void checkRule(Place place, String path, ValidationRule rule, CelEnvironment language, DeclType type) {
    var outline = outline(path + ".rule", rule, rule.rule(), "", "bool", language);
    boolean transition = outline.filter(compiled -> compiled.uses(OLD)).isPresent();
    if (!transition && rule.optionalOldSelf().isPresent()) {
      errors.add(FieldError.invalid(path + ".optionalOldSelf", BooleanNode.valueOf(rule.optionalOldSelf().get()),
          "may not be set if oldSelf is not used in rule"));
    }
    if (outline.isEmpty()) {
      return;
    }
    long times = place.times().orElse(SchemaTypes.REQUEST_MAX / (type.least() + 1));
    checkCost(path + ".rule", "estimated rule cost", LongMath.saturatedMultiply(outline.get().cost(type), times));
    if (transition && !place.loose().isEmpty()) {
      errors.add(FieldError.invalid(path + ".rule", TextNode.valueOf(rule.rule()),
          "oldSelf cannot be used on the uncorrelatable portion of the schema within " + place.loose()));
    }
    if (!rule.messageExpression().isEmpty()) {
      var field = path + ".messageExpression";
      outline(field, rule, rule.messageExpression(), "messageExpression ", "string", language)
          .ifPresent(message -> checkCost(field, "estimated messageExpression cost", message.cost(type)));
    }
  }

  private Optional<CheckedExpression> outline(
      String path, ValidationRule rule, String expression, String subject, String type, CelEnvironment language) {
    try {
      var outline = language.typeCheck(expression);
      if (outline.type().equals(type)) {
        return Optional.of(outline);
      }
      errors.add(RuleFieldCheck.invalid(path, rule, subject.isEmpty()
          ? "cel expression must evaluate to a bool" : subject + "must evaluate to a " + type, release));
    } catch (BadExpression wrong) {
      errors.add(RuleFieldCheck.invalid(path, rule, subject + "compilation failed: " + wrong.text(), release));
    }
    return Optional.empty();
  }

  private void checkCost(String path, String what, long cost) {
    if (cost > RULE_COST_MAX) {
      errors.add(FieldError.forbidden(path, exceeded(what, cost, RULE_COST_MAX)));
    }
    total = LongMath.saturatedAdd(total, cost);
    if (cost >= SCHEMA_COST_MAX / 100) {
      costly.add(new Costly(path, cost));
    }
  }

  private void checkTotalCost(String path) {
    if (total > SCHEMA_COST_MAX) {
      costly.stream().sorted(Comparator.comparingLong(Costly::cost).reversed()).limit(NAMED_MAX)
          .forEach(each -> errors.add(FieldError.forbidden(each.path(),
              "contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema")));
      errors.add(FieldError.forbidden(path, exceeded(
          "x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema", total, SCHEMA_COST_MAX)));
    }
  }

  private static String exceeded(String what, long cost, long most) {
    double factor = (double) cost / most;
    var shown = factor > 100 ? "more than 100x" : (factor < 1.5 ? "%fx" : "%.1fx").formatted(factor);
    return what + " exceeds budget by factor of " + shown + " (try simplifying the rule, or adding maxItems,"
        + " maxProperties, and maxLength where arrays, maps, and strings are declared)";
  }
}

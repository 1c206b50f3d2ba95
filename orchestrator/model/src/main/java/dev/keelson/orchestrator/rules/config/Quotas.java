package dev.keelson.orchestrator.rules.config;

import dev.keelson.orchestrator.rules.check.Amounts;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.core.v1.ResourceQuotaField;
import dev.keelson.orchestrator.rules.fields.core.v1.ScopedResourceSelectorRequirementField;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Validates resource quotas. */
final class Quotas {
  private static final Set<String> SCOPES = Set.of("Terminating", "NotTerminating", "BestEffort", "NotBestEffort",
      "PriorityClass", "CrossNamespacePodAffinity", "VolumeAttributesClass");
  private static final Set<String> VALUED_SCOPES = Set.of("PriorityClass", "VolumeAttributesClass");
  private static final List<List<String>> OPPOSITES =
      List.of(List.of("BestEffort", "NotBestEffort"), List.of("Terminating", "NotTerminating"));

  private static final Set<String> POD_COUNT = Set.of("pods");
  private static final Set<String> POD_RESOURCES = Set.of("pods", "cpu", "memory", "requests.cpu", "requests.memory",
      "limits.cpu", "limits.memory");
  private static final Set<String> CLAIM_RESOURCES = Set.of("persistentvolumeclaims", "requests.storage");

  private Quotas() {}

  static void check(ResourceQuotaField quota) {
    var spec = quota.spec();
    amounts(spec.hard());
    var scopes = spec.scopes();
    var names = Values.texts(scopes);
    names.stream().filter(name -> !SCOPES.contains(name)).forEach(name -> scopes.invalid("unsupported scope"));
    names.forEach(name -> checkScopeResources(name, spec.hard(), scopes));
    checkConflicts(scopes, names);
    var expressions = spec.scopeSelector().matchExpressions();
    expressions.forEach(expression -> expression(expression, expressions));
    expressions.forEach(expression -> checkScopeResources(expression.scopeName().text(), spec.hard(),
        expressions.with(spec.scopeSelector().node())));
    checkConflicts(expressions, expressions.stream().map(expression -> expression.scopeName().text()).toList());
    amounts(quota.status().hard());
    amounts(quota.status().used());
  }

  private static void amounts(FieldValue amounts) {
    for (var name : amounts.keys()) {
      Amounts.quotaResource(name, amounts.key(name));
      Amounts.amount(name, amounts.key(name));
    }
  }

  /** Rejects standard resources that the scope's pods or claims cannot use. Other resources are not checked. */
  private static void checkScopeResources(String scope, FieldValue hard, FieldValue scopeField) {
    Predicate<String> fits = switch (scope) {
      case "BestEffort" -> POD_COUNT::contains;
      case "Terminating", "NotTerminating", "NotBestEffort", "PriorityClass", "CrossNamespacePodAffinity" ->
          POD_RESOURCES::contains;
      case "VolumeAttributesClass" -> CLAIM_RESOURCES::contains;
      default -> _ -> true;
    };
    Predicate<String> hugePages =
        name -> !hard.legacyRules() && Amounts.isHugePages(name.replaceFirst("^requests\\.", ""));
    hard.keys().stream().filter(hugePages.or(Amounts::isStandardQuotaName)).filter(fits.negate())
        .forEach(name -> scopeField.invalid("unsupported scope applied to resource"));
  }

  private static void checkConflicts(FieldValue scopes, List<String> names) {
    if (OPPOSITES.stream().anyMatch(names::containsAll)) {
      scopes.invalid("conflicting scopes");
    }
  }

  private static void expression(ScopedResourceSelectorRequirementField expression, FieldValue all) {
    var scope = expression.scopeName();
    var operator = all.pseudoField("operator").with(expression.operator().node());
    var values = all.pseudoField("values").with(expression.values().node());
    if (!SCOPES.contains(scope.text())) {
      all.pseudoField("scopeName").with(scope.node()).invalid("unsupported scope");
    }
    if (SCOPES.contains(scope.text()) && !VALUED_SCOPES.contains(scope.text()) && !operator.is("Exists")) {
      operator.invalid("must be 'Exists' when scope is any of ResourceQuotaScopeTerminating,"
          + " ResourceQuotaScopeNotTerminating, ResourceQuotaScopeBestEffort, ResourceQuotaScopeNotBestEffort or"
          + " ResourceQuotaScopeCrossNamespacePodAffinity");
    }
    switch (operator.text()) {
      case "In", "NotIn" -> {
        if (values.blank()) {
          values.required("must be at least one value when `operator` is 'In' or 'NotIn' for scope selector");
        }
      }
      case "Exists", "DoesNotExist" -> {
        if (!values.blank()) {
          values.invalid("must be no value when `operator` is 'Exist' or 'DoesNotExist' for scope selector");
        }
      }
      default -> operator.invalid("not a valid selector operator");
    }
  }

  static void validateUpdate(ResourceQuotaField quota, ResourceQuotaField old) {
    var scopes = quota.spec().scopes();
    if (!new HashSet<>(Values.texts(scopes)).equals(new HashSet<>(Values.texts(old.spec().scopes())))) {
      scopes.orEmptyMap().invalid(Values.IMMUTABLE);
    }
  }

  static void validateStatus(ResourceQuotaField quota, ResourceQuotaField old) {
    amounts(quota.status().hard());
    amounts(quota.status().used());
  }
}

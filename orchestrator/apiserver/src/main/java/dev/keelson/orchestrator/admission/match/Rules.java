package dev.keelson.orchestrator.admission.match;

import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.types.admissionregistration.v1.NamedRuleWithOperations;
import java.util.List;

/** Matches operations and resources (RuleWithOperations). */
final class Rules {
  private static final String ALL = "*";

  private Rules() {}

  /** Whether any rule matches the write, treated as a write to the given version of its resource. */
  static boolean anyMatches(List<NamedRuleWithOperations> rules, Review review, Resource target) {
    return rules.stream().anyMatch(rule -> matches(rule, review, target));
  }

  private static boolean matches(NamedRuleWithOperations rule, Review review, Resource target) {
    return has(rule.operations().texts(), review.operation().name())
        && has(rule.apiGroups(), target.group())
        && has(rule.apiVersions(), target.version().version())
        && rule.resources().stream().anyMatch(each -> isResource(each, target.plural(), review.subject().subresource()))
        && (!rule.hasScope() || isScope(rule.scopeText(), review))
        && (rule.resourceNames().isEmpty() || has(rule.resourceNames(), review.subject().name()));
  }

  private static boolean has(List<String> list, String value) {
    return list.contains(ALL) || list.contains(value);
  }

  /** Patterns: {@code pods}, {@code pods/status}, <code>pods/*</code>, or {@code *}, which matches no subresource. */
  private static boolean isResource(String pattern, String plural, String subresource) {
    int slash = pattern.indexOf('/');
    var resource = slash < 0 ? pattern : pattern.substring(0, slash);
    var sub = slash < 0 ? "" : pattern.substring(slash + 1);
    return (resource.equals(ALL) || resource.equals(plural)) && (sub.equals(ALL) || sub.equals(subresource));
  }

  private static boolean isScope(String scope, Review review) {
    return scope.equals(ALL) || scope.equals(review.subject().resource().namespaced() ? "Namespaced" : "Cluster");
  }
}

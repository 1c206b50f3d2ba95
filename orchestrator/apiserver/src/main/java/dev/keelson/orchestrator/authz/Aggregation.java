package dev.keelson.orchestrator.authz;

import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.types.rbac.v1.AggregationRule;
import dev.keelson.orchestrator.types.rbac.v1.ClusterRole;
import dev.keelson.orchestrator.types.rbac.v1.PolicyRule;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/** Computes the rules of aggregated ClusterRoles ({@code aggregationRule}). */
public final class Aggregation {
  public static final String LABEL_PREFIX = "rbac.authorization.k8s.io/aggregate-to-";

  private Aggregation() {}

  /** Returns the rules of the roles that a role selects, ordered by role name and without duplicates. */
  public static List<PolicyRule> rules(ClusterRole clusterRole, Collection<ClusterRole> clusterRoles) {
    return clusterRoles.stream()
        .filter(role -> !role.name().equals(clusterRole.name()) && isSelected(role, clusterRole.aggregationRule()))
        .sorted(Comparator.comparing(ClusterRole::name))
        .flatMap(role -> role.rules().stream()).distinct().map(PolicyRule::copy).toList();
  }

  private static boolean isSelected(ClusterRole role, AggregationRule rule) {
    return rule.clusterRoleSelectors().stream()
        .anyMatch(selector -> LabelSelector.of(selector).matches(role.metadata().labels()));
  }
}

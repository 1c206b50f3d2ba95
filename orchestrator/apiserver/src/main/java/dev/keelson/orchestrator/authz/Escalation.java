package dev.keelson.orchestrator.authz;

import dev.keelson.base.GoQuote;
import dev.keelson.orchestrator.status.Details;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.types.rbac.v1.ClusterRole;
import dev.keelson.orchestrator.types.rbac.v1.RoleBinding;
import dev.keelson.orchestrator.user.Names;
import dev.keelson.orchestrator.user.User;
import java.util.List;
import java.util.stream.Collectors;

/** Prevents users from granting permissions that they do not have. Checked before roles and bindings are written. */
public final class Escalation {
  private static final List<String> ALL = List.of("*");
  private static final Rule EVERYTHING = new Rule(ALL, ALL, ALL, List.of(), ALL);

  private final RbacIndex index;
  private final RbacAuthorizer rbac;
  private final Authorizer authorizer;

  /**
   * @param authorizer decides whether the user has the verbs {@code escalate} and {@code bind}
   */
  public Escalation(RbacIndex index, Authorizer authorizer) {
    this.index = index;
    this.rbac = new RbacAuthorizer(index);
    this.authorizer = authorizer;
  }

  /**
   * Checks that the user may create a role or change its rules.
   *
   * @param role the new state; a Role is viewed as a ClusterRole, which has all its fields
   * @throws Refusal 403 if the role has permissions that the user lacks
   */
  public void requireRole(User user, RbacKind kind, ClusterRole role) {
    var namespace = role.namespace();
    var name = role.name();
    if (user.isIn(Names.MASTERS) || may(user, "escalate", kind, namespace, name)) {
      return;
    }
    if (role.hasAggregationRule()) {
      requireEverything(user, kind, namespace, name);
    }
    requireHeld(user, kind, namespace, name, Rule.allOf(role));
  }

  /**
   * Checks that the user may change an aggregated role. Without its aggregationRule, it would keep all its rules.
   *
   * @throws Refusal 403
   */
  public void requireAggregated(User user, ClusterRole role) {
    var name = role.name();
    if (!user.isIn(Names.MASTERS) && !may(user, "escalate", RbacKind.CLUSTER_ROLE, "", name)) {
      requireEverything(user, RbacKind.CLUSTER_ROLE, "", name);
    }
  }

  /**
   * An aggregated role selects roles by labels that any user may set, so only a user with all permissions may change
   * the selection.
   */
  private void requireEverything(User user, RbacKind kind, String namespace, String name) {
    if (!Coverage.missing(rbac.rules(user, namespace).rules(), List.of(EVERYTHING)).isEmpty()) {
      throw Refusals.forbidden(RbacKind.GROUP, kind.plural(), name,
          "must have cluster-admin privileges to use the aggregationRule");
    }
  }

  /**
   * Checks that the user may create a binding or change its subjects.
   *
   * @param binding may be a ClusterRoleBinding, which has the same fields
   * @throws Refusal 403 if the binding grants permissions that the user lacks; 404 if its role does not exist
   */
  public void requireBinding(User user, RbacKind kind, RoleBinding binding) {
    var namespace = binding.namespace();
    var role = RoleRef.of(binding);
    if (user.isIn(Names.MASTERS) || may(user, "bind", role.kind(), namespace, role.name())) {
      return;
    }
    var rules = index.rules(role).orElseThrow(() -> new Refusal(
        Reason.NOT_FOUND, role.notFound(), Details.of(role.name(), RbacKind.GROUP, singular(role.kind()))));
    requireHeld(user, kind, namespace, binding.name(), rules);
  }

  private boolean may(User user, String verb, RbacKind kind, String namespace, String name) {
    return authorizer.decide(Attributes.ofResource(user, verb, RbacKind.GROUP, kind.plural(), namespace, name))
        .isAllowed();
  }

  private void requireHeld(User user, RbacKind kind, String namespace, String name, List<Rule> wanted) {
    var held = rbac.rules(user, namespace);
    var missing = Coverage.missing(held.rules(), wanted);
    if (missing.isEmpty()) {
      return;
    }
    var texts = missing.stream().map(Rule::text).distinct().sorted().collect(Collectors.joining("\n"));
    var why = "user %s (groups=%s) is attempting to grant RBAC permissions not currently held:\n%s".formatted(
        GoQuote.quote(user.name()), GoQuote.list(user.groups()), texts);
    throw Refusals.forbidden(RbacKind.GROUP, kind.plural(), name,
        why + (held.isIncomplete() ? "; resolution errors: [" + held.problem() + "]" : ""));
  }

  private static String singular(RbacKind kind) {
    return kind == RbacKind.ROLE ? "role" : "clusterrole";
  }
}

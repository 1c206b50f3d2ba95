package dev.keelson.orchestrator.rules.access;

import com.fasterxml.jackson.databind.node.NullNode;
import dev.keelson.orchestrator.rules.check.SemanticEquality;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.rbac.v1.ClusterRoleBindingField;
import dev.keelson.orchestrator.rules.fields.rbac.v1.ClusterRoleField;
import dev.keelson.orchestrator.rules.fields.rbac.v1.PolicyRuleField;
import dev.keelson.orchestrator.rules.fields.rbac.v1.RoleBindingField;
import dev.keelson.orchestrator.rules.fields.rbac.v1.RoleField;
import dev.keelson.orchestrator.rules.fields.rbac.v1.RoleRefField;
import dev.keelson.orchestrator.rules.fields.rbac.v1.SubjectField;
import dev.keelson.orchestrator.rules.meta.LabelSelectors;
import dev.keelson.orchestrator.value.Names;
import java.util.List;
import java.util.Set;

/** Validates roles and bindings. */
final class Roles {
  private static final String GROUP = "rbac.authorization.k8s.io";

  private Roles() {}

  static void role(RoleField role) {
    role.rules().forEach(rule -> rule(rule, true));
  }

  static void clusterRole(ClusterRoleField role) {
    role.rules().forEach(rule -> rule(rule, false));
    var aggregation = role.aggregationRule();
    if (!aggregation.present()) {
      return;
    }
    var selectors = aggregation.clusterRoleSelectors();
    if (selectors.blank()) {
      selectors.required("at least one clusterRoleSelector required if aggregationRule is non-nil");
    }
    for (var selector : selectors) {
      LabelSelectors.check(selector);
      if (!LabelSelectors.isValid(selector)) {
        selector.invalid(NullNode.getInstance(), "invalid label selector.");
      }
    }
  }

  private static void rule(PolicyRuleField rule, boolean namespaced) {
    if (rule.verbs().blank()) {
      rule.verbs().required("verbs must contain at least one value");
    }
    var paths = rule.nonResourceURLs();
    if (!paths.blank()) {
      if (namespaced) {
        paths.invalid("namespaced rules cannot apply to non-resource URLs");
      }
      if (!rule.apiGroups().blank() || !rule.resources().blank() || !rule.resourceNames().blank()) {
        paths.invalid("rules cannot apply to both regular resources and non-resource URLs");
      }
      return;
    }
    if (rule.apiGroups().blank()) {
      rule.apiGroups().required("resource rules must supply at least one api group");
    }
    if (rule.resources().blank()) {
      rule.resources().required("resource rules must supply at least one resource");
    }
  }

  static void binding(RoleBindingField binding) {
    reference(binding.roleRef(), List.of("Role", "ClusterRole"));
    binding.subjects().forEach(subject -> subject(subject, true));
  }

  static void clusterBinding(ClusterRoleBindingField binding) {
    reference(binding.roleRef(), List.of("ClusterRole"));
    binding.subjects().forEach(subject -> subject(subject, false));
  }

  private static void reference(RoleRefField role, List<String> kinds) {
    Values.supported(role.apiGroup(), Set.of(GROUP));
    Values.supported(role.kind(), kinds);
    if (role.name().blank()) {
      role.name().required("");
    } else {
      role.name().invalid(Names.pathSegmentErrors(role.name().text()));
    }
  }

  private static void subject(SubjectField subject, boolean namespaced) {
    Values.requiredText(subject.name());
    switch (subject.kind().text()) {
      case "ServiceAccount" -> {
        if (!subject.name().blank()) {
          Values.subdomain(subject.name());
        }
        if (!subject.apiGroup().blank()) {
          subject.apiGroup().unsupported(List.of(""));
        }
        if (!namespaced && subject.namespace().blank()) {
          subject.namespace().required("");
        }
      }
      case "User", "Group" -> Values.supported(subject.apiGroup(), Set.of(GROUP));
      default -> subject.kind().unsupported(List.of("ServiceAccount", "User", "Group"));
    }
  }

  static void checkRoleUnchanged(RoleRefField role, RoleRefField old) {
    if (!SemanticEquality.same(role.node(), old.node())) {
      role.invalid("cannot change roleRef");
    }
  }
}

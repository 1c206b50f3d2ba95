package dev.keelson.orchestrator.authz;

import dev.keelson.base.GoQuote;
import dev.keelson.orchestrator.types.rbac.v1.RoleBinding;

/** A reference from a binding to a role. The namespace is the role's; it is empty for cluster roles. */
record RoleRef(RbacKind kind, String namespace, String name) {
  /** Returns a binding's role. A RoleBinding may also refer to a ClusterRole. */
  static RoleRef of(RoleBinding binding) {
    var reference = binding.roleRef();
    var name = reference.name();
    return reference.kind().equals(RbacKind.ROLE.kind())
        ? new RoleRef(RbacKind.ROLE, binding.namespace(), name)
        : new RoleRef(RbacKind.CLUSTER_ROLE, "", name);
  }

  String notFound() {
    var singular = kind == RbacKind.ROLE ? "role" : "clusterrole";
    return singular + "." + RbacKind.GROUP + " " + GoQuote.quote(name) + " not found";
  }
}

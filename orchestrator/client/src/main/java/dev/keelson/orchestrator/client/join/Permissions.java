package dev.keelson.orchestrator.client.join;

import dev.keelson.orchestrator.types.ObjectType;
import dev.keelson.orchestrator.types.rbac.v1.PolicyRule;
import dev.keelson.orchestrator.types.rbac.v1.Role;
import dev.keelson.orchestrator.types.rbac.v1.RoleRef;
import dev.keelson.orchestrator.types.rbac.v1.Subject;
import java.util.List;

/** Builds the parts of the roles and bindings that nodes need. */
final class Permissions {
  private static final String RBAC = Role.TYPE.group();

  private Permissions() {}

  /** Returns a rule that allows getting any object of a core resource. */
  static PolicyRule toGet(String resource) {
    return PolicyRule.empty().setApiGroups(List.of("")).setResources(List.of(resource)).setVerbs(List.of("get"));
  }

  static PolicyRule toGet(String resource, String name) {
    return toGet(resource).setResourceNames(List.of(name));
  }

  static PolicyRule paths(String verb, String... paths) {
    return PolicyRule.empty().setNonResourceURLs(List.of(paths)).setVerbs(List.of(verb));
  }

  static RoleRef roleRef(ObjectType<?> type, String name) {
    return RoleRef.empty().setApiGroup(RBAC).setKind(type.kind()).setName(name);
  }

  static Subject subject(String kind, String name) {
    return Subject.empty().setApiGroup(RBAC).setKind(kind).setName(name);
  }
}

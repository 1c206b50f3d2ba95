package dev.keelson.orchestrator.authz;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.rbac.v1.RoleBinding;
import dev.keelson.orchestrator.types.rbac.v1.Subject;
import java.util.List;

/** Builds the roles and bindings that the server creates. */
final class RbacObjects {
  static final String AUTOUPDATE = "rbac.authorization.kubernetes.io/autoupdate";

  private RbacObjects() {}

  static ApiObject create(RbacKind kind, String namespace, String name) {
    var object = ApiObject.of(JsonNodeFactory.instance.objectNode()
        .put("kind", kind.kind()).put("apiVersion", RbacKind.GROUP + "/" + RbacKind.VERSION));
    var metadata = object.editMetadata().setName(name).setNamespace(namespace).omitEmpty();
    metadata.editLabels().put("kubernetes.io/bootstrapping", "rbac-defaults");
    metadata.editAnnotations().put(AUTOUPDATE, "true");
    return object;
  }

  /**
   * Builds a RoleBinding to a Role, or a ClusterRoleBinding to a ClusterRole.
   *
   * @param subjects {@code user:NAME}, {@code group:NAME}, {@code account:NAMESPACE/NAME}
   */
  static RoleBinding binding(RbacKind kind, String namespace, String name, String role, List<String> subjects) {
    var binding = RoleBinding.of(create(kind, namespace, name).json());
    for (var subject : subjects) {
      int colon = subject.indexOf(':');
      binding.editSubjects().add(subject(subject.substring(0, colon), subject.substring(colon + 1)));
    }
    var roleKind = kind == RbacKind.ROLE_BINDING ? RbacKind.ROLE : RbacKind.CLUSTER_ROLE;
    binding.editRoleRef().setApiGroup(RbacKind.GROUP).setKind(roleKind.kind()).setName(role);
    return binding;
  }

  private static Subject subject(String kind, String name) {
    return switch (kind) {
      case "user" -> Subject.empty().setKind("User").setApiGroup(RbacKind.GROUP).setName(name);
      case "group" -> Subject.empty().setKind("Group").setApiGroup(RbacKind.GROUP).setName(name);
      case "account" -> {
        int slash = name.indexOf('/');
        yield Subject.empty().setKind("ServiceAccount")
            .setName(name.substring(slash + 1)).setNamespace(name.substring(0, slash));
      }
      default -> throw new IllegalArgumentException("unknown kind of subject: " + kind);
    };
  }
}

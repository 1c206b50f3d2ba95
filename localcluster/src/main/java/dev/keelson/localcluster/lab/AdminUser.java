package dev.keelson.localcluster.lab;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.types.core.v1.Secret;
import dev.keelson.orchestrator.types.core.v1.ServiceAccount;
import dev.keelson.orchestrator.types.meta.v1.ObjectMeta;
import dev.keelson.orchestrator.types.rbac.v1.ClusterRole;
import dev.keelson.orchestrator.types.rbac.v1.ClusterRoleBinding;
import dev.keelson.orchestrator.types.rbac.v1.Subject;

/** Creates the service account whose token tutorials read to log in to a dashboard. They assume that it exists. */
final class AdminUser {
  private static final String NAME = "admin-user";
  private static final String NAMESPACE = "kube-system";

  private AdminUser() {}

  /** Leaves objects that exist as they are. */
  static void create(ApiClient client) {
    client.createIfAbsent(ServiceAccount.TYPE, NAMESPACE, ServiceAccount.empty().setMetadata(newMetadata()));
    var binding = ClusterRoleBinding.empty().setMetadata(newMetadata());
    binding.editRoleRef().setApiGroup(ClusterRole.TYPE.group()).setKind("ClusterRole").setName("cluster-admin");
    binding.editSubjects().add(Subject.empty().setKind("ServiceAccount").setNamespace(NAMESPACE).setName(NAME));
    client.createIfAbsent(ClusterRoleBinding.TYPE, "", binding);
    var token = Secret.empty().setMetadata(newMetadata()).setType("kubernetes.io/service-account-token");
    token.editMetadata().editAnnotations().put("kubernetes.io/service-account.name", NAME);
    client.createIfAbsent(Secret.TYPE, NAMESPACE, token);
  }

  private static ObjectMeta newMetadata() {
    return ObjectMeta.empty().setName(NAME);
  }
}

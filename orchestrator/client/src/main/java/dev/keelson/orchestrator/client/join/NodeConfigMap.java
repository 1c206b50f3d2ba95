package dev.keelson.orchestrator.client.join;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.ConfigMap;
import dev.keelson.orchestrator.types.meta.v1.ObjectMeta;
import dev.keelson.orchestrator.types.rbac.v1.Role;
import dev.keelson.orchestrator.types.rbac.v1.RoleBinding;
import dev.keelson.orchestrator.view.MapView;
import java.util.List;

/** A ConfigMap in kube-system that administrators write and all nodes can read. */
public record NodeConfigMap(ApiClient client, String name) {
  private static final String NAMESPACE = "kube-system";

  /** Creates it and the nodes' permission, unless they exist. */
  public void create() {
    client.createIfAbsent(Role.TYPE, NAMESPACE,
        Role.empty().setMetadata(metadata()).setRules(List.of(Permissions.toGet("configmaps", name))));
    client.createIfAbsent(RoleBinding.TYPE, NAMESPACE, RoleBinding.empty().setMetadata(metadata())
        .setRoleRef(Permissions.roleRef(Role.TYPE, name))
        .setSubjects(List.of(Permissions.subject("Group", "system:nodes"))));
    client.createIfAbsent(ConfigMap.TYPE, NAMESPACE, ConfigMap.empty().setMetadata(metadata()));
  }

  public void patch(ConfigMap patch) {
    client.patch(ConfigMap.TYPE, new ObjectKey(NAMESPACE, name), Patch.merge(patch));
  }

  /** Returns the entries; empty until the ConfigMap is created. */
  public MapView<String> entries() {
    try {
      return client.get(ConfigMap.TYPE, new ObjectKey(NAMESPACE, name)).data();
    } catch (Refusal refused) {
      if (refused.reason() != Reason.NOT_FOUND && refused.reason() != Reason.FORBIDDEN) {
        throw refused;
      }
      return ConfigMap.ABSENT.data();
    }
  }

  private ObjectMeta metadata() {
    return ObjectMeta.empty().setName(name).setNamespace(NAMESPACE);
  }
}

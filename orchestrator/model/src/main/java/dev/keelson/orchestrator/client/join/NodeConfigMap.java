package dev.keelson.orchestrator.client.join;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import java.util.Map;

/** A ConfigMap in kube-system that administrators write and all nodes can read. */
public record NodeConfigMap(ApiClient client, String name) {
  private static final String NAMESPACE = "kube-system";
  private static final String RBAC = "rbac.authorization.k8s.io";

  /** Creates it and the nodes' permission, unless they exist. */
  public void create() {
    var role = named();
    var rule = role.putArray("rules").addObject();
    Map.of("apiGroups", "", "resources", "configmaps", "resourceNames", name, "verbs", "get")
        .forEach((field, value) -> rule.putArray(field).add(value));
    client.createIfAbsent(new ResourceType(RBAC, "v1", "roles", "Role"), NAMESPACE, role);
    var binding = named();
    binding.putObject("roleRef").put("apiGroup", RBAC).put("kind", "Role").put("name", name);
    binding.putArray("subjects").addObject().put("apiGroup", RBAC).put("kind", "Group").put("name", "system:nodes");
    client.createIfAbsent(new ResourceType(RBAC, "v1", "rolebindings", "RoleBinding"), NAMESPACE, binding);
    client.createIfAbsent(ResourceTypes.CONFIG_MAPS, NAMESPACE, named());
  }

  /** Applies a merge patch. */
  public void patch(ObjectNode patch) {
    client.patch(ResourceTypes.CONFIG_MAPS, new ObjectKey(NAMESPACE, name), Patch.merge(patch));
  }

  /** Has no fields before the ConfigMap is created. */
  public JsonNode data() {
    try {
      return client.get(ResourceTypes.CONFIG_MAPS, new ObjectKey(NAMESPACE, name)).path("data");
    } catch (Refusal refused) {
      if (refused.reason() != Reason.NOT_FOUND && refused.reason() != Reason.FORBIDDEN) {
        throw refused;
      }
      return JsonNodeFactory.instance.objectNode();
    }
  }

  private ObjectNode named() {
    var object = JsonNodeFactory.instance.objectNode();
    object.putObject("metadata").put("name", name).put("namespace", NAMESPACE);
    return object;
  }
}

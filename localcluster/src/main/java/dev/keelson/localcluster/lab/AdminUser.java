package dev.keelson.localcluster.lab;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ResourceTypes;

/** The service account whose token tutorials read to log in to a dashboard. They assume that it exists. */
final class AdminUser {
  private static final String NAME = "admin-user";
  private static final String NAMESPACE = "kube-system";

  private AdminUser() {}

  /** Leaves objects that exist as they are. */
  static void create(ApiClient client) {
    client.createIfAbsent(ResourceTypes.SERVICE_ACCOUNTS, NAMESPACE, named());

    var binding = named();
    binding.putObject("roleRef").put("apiGroup", ResourceTypes.CLUSTER_ROLES.group()).put("kind", "ClusterRole")
        .put("name", "cluster-admin");
    binding.putArray("subjects").addObject().put("kind", "ServiceAccount").put("namespace", NAMESPACE)
        .put("name", NAME);
    client.createIfAbsent(ResourceTypes.CLUSTER_ROLE_BINDINGS, "", binding);

    var token = named().put("type", "kubernetes.io/service-account-token");
    token.withObject("/metadata/annotations").put("kubernetes.io/service-account.name", NAME);
    client.createIfAbsent(ResourceTypes.SECRETS, NAMESPACE, token);
  }

  private static ObjectNode named() {
    var object = JsonNodeFactory.instance.objectNode();
    object.putObject("metadata").put("name", NAME);
    return object;
  }
}

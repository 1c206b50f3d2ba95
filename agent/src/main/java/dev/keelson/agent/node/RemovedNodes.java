package dev.keelson.agent.node;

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
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Map;

/**
 * The machines that {@code keelson remove} has taken out, in a ConfigMap that nodes can read. A key is the UID of a
 * Node or the id of a member, so another machine can join under the same name. A value is the time and the name.
 */
public record RemovedNodes(ApiClient client) {
  private static final ObjectKey KEY = new ObjectKey("kube-system", "keelson-removed-nodes");
  private static final String RBAC = "rbac.authorization.k8s.io";
  /** Keeps the ConfigMap below its limit of 1 MiB even with the longest names. The oldest entries are dropped. */
  private static final int ENTRIES_MAX = 3_000;

  /** For administrators. May be repeated. */
  public void add(String id, String name, Instant now) {
    var role = named();
    var rule = role.putArray("rules").addObject();
    Map.of("apiGroups", "", "resources", "configmaps", "resourceNames", KEY.name(), "verbs", "get")
        .forEach((field, value) -> rule.putArray(field).add(value));
    client.createIfAbsent(new ResourceType(RBAC, "v1", "roles", "Role"), KEY.namespace(), role);
    var binding = named();
    binding.putObject("roleRef").put("apiGroup", RBAC).put("kind", "Role").put("name", KEY.name());
    binding.putArray("subjects").addObject().put("apiGroup", RBAC).put("kind", "Group").put("name", "system:nodes");
    client.createIfAbsent(new ResourceType(RBAC, "v1", "rolebindings", "RoleBinding"), KEY.namespace(), binding);
    client.createIfAbsent(ResourceTypes.CONFIG_MAPS, KEY.namespace(), named());

    var patch = JsonNodeFactory.instance.objectNode();
    var data = patch.putObject("data");
    entries().propertyStream()
        .sorted(Comparator.comparing((Map.Entry<String, JsonNode> entry) -> entry.getValue().asText()).reversed())
        .skip(ENTRIES_MAX - 1).forEach(entry -> data.putNull(entry.getKey()));
    data.put(id, now.truncatedTo(ChronoUnit.SECONDS) + " " + name);
    client.patch(ResourceTypes.CONFIG_MAPS, KEY, Patch.merge(patch));
  }

  public boolean hasId(String id) {
    return entries().has(id);
  }

  public boolean hasName(String name) {
    return entries().valueStream().anyMatch(value -> value.asText().endsWith(" " + name));
  }

  private JsonNode entries() {
    try {
      return client.get(ResourceTypes.CONFIG_MAPS, KEY).path("data");
    } catch (Refusal refused) {
      // Nodes get their permission with the first entry.
      if (refused.reason() != Reason.NOT_FOUND && refused.reason() != Reason.FORBIDDEN) {
        throw refused;
      }
      return JsonNodeFactory.instance.objectNode();
    }
  }

  private static ObjectNode named() {
    var object = JsonNodeFactory.instance.objectNode();
    object.putObject("metadata").put("name", KEY.name()).put("namespace", KEY.namespace());
    return object;
  }
}

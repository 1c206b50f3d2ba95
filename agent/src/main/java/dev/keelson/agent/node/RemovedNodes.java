package dev.keelson.agent.node;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.join.NodeConfigMap;
import dev.keelson.orchestrator.types.core.v1.ConfigMap;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;

/**
 * The machines that {@code keelson remove} has taken out, in a ConfigMap that nodes can read. A key is the UID of a
 * Node or the id of a member, so another machine can join under the same name. A value is the time and the name.
 */
public record RemovedNodes(ApiClient client) {
  /** Keeps the ConfigMap below its limit of 1 MiB even with the longest names. The oldest entries are dropped. */
  private static final int ENTRIES_MAX = 3_000;

  /** Records a removed machine. Idempotent; needs an administrator's permissions. */
  public void add(String id, String name, Instant now) {
    map().create();
    var patch = ConfigMap.empty();
    var data = patch.editData();
    map().entries().entrySet().stream().sorted(Map.Entry.<String, String>comparingByValue().reversed())
        .skip(ENTRIES_MAX - 1).forEach(entry -> data.putNull(entry.getKey()));
    data.put(id, now.truncatedTo(ChronoUnit.SECONDS) + " " + name);
    map().patch(patch);
  }

  public boolean hasId(String id) {
    return map().entries().containsKey(id);
  }

  public boolean hasName(String name) {
    return map().entries().values().stream().anyMatch(value -> value.endsWith(" " + name));
  }

  private NodeConfigMap map() {
    return new NodeConfigMap(client, "keelson-removed-nodes");
  }
}

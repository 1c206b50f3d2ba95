package dev.keelson.setup.volumes;

import dev.keelson.base.Causes;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.operations.backup.volume.LocalClaim;
import dev.keelson.orchestrator.operations.volume.Agents;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.volume.data.Inventory;
import java.io.IOException;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.function.Predicate;

/**
 * What some nodes report about their data. Nodes that no longer exist are in neither collection.
 *
 * @param down the nodes that are not Ready, or have not reported since a restore of the cluster
 * @param failures why each of the other nodes without an inventory has none
 */
record Holdings(Map<String, Inventory> inventories, Set<String> down, Map<String, String> failures) {
  private static final int AT_ONCE = 16;

  static Holdings read(RestClient client, Predicate<String> wanted) {
    var found = new Holdings(new ConcurrentHashMap<>(), new HashSet<>(), new ConcurrentHashMap<>());
    var nodes = client.list(Node.TYPE, Selection.ALL, node -> node.editStatus().removeImages());
    try (var queries = Executors.newFixedThreadPool(AT_ONCE, Thread.ofVirtual().factory())) {
      for (var node : nodes.stream().filter(each -> wanted.test(each.name())).toList()) {
        if (Agents.isUp(node)) {
          queries.execute(() -> found.query(client, node.name()));
        } else {
          found.down.add(node.name());
        }
      }
    }
    return found;
  }

  private void query(RestClient client, String node) {
    try {
      inventories.put(node, new Agents(client).inventory(node));
    } catch (IOException | InterruptedException | RuntimeException failed) {
      failures.put(node, Causes.of(failed));
    }
  }

  /** Empty unless the node confirms that it has the volume. */
  Optional<Long> used(String node, String volume) {
    return Optional.ofNullable(inventories.get(node)).map(inventory -> inventory.used().get(volume));
  }

  boolean has(LocalClaim claim) {
    return used(claim.node(), claim.volume().name()).isPresent();
  }

  boolean isSilent(String node) {
    return down.contains(node) || failures.containsKey(node);
  }
}

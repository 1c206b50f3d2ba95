package dev.keelson.orchestrator.operations.restore.volume;

import dev.keelson.base.Causes;
import dev.keelson.base.worker.Threads;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.operations.backup.volume.LocalClaim;
import dev.keelson.orchestrator.operations.volume.Agents;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import dev.keelson.orchestrator.volume.data.Inventory;
import dev.keelson.orchestrator.volume.data.NodeCopy;
import dev.keelson.orchestrator.volume.data.Replicas;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;

/**
 * The volume data that each node reports. Nodes that no longer exist do not appear. {@link #read} queries the nodes in
 * parallel; the result does not change afterwards.
 *
 * @param down the nodes that are not Ready, or have not reported since a restore of the cluster
 * @param failures the cause for each other node that returned no inventory
 * @param outdated the failed nodes whose release is too old to have received a volume
 */
public record NodeInventories(Map<String, Inventory> inventories, Set<String> down, Map<String, String> failures,
    Set<String> outdated) {
  private static final int PARALLELISM = 16;

  public static NodeInventories read(RestClient client) {
    var found = new NodeInventories(new ConcurrentSkipListMap<>(), new TreeSet<>(), new ConcurrentSkipListMap<>(),
        ConcurrentHashMap.newKeySet());
    var nodes = client.list(Node.TYPE, Selection.ALL, node -> node.editStatus().removeImages());
    try (var queries = Threads.executor("volume-inventory", PARALLELISM)) {
      for (var node : nodes) {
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
      if (failed instanceof Agents.Outdated) {
        outdated.add(node);
      }
    }
  }

  /** Empty unless the node confirms that it has the volume. */
  public Optional<Long> usedBytes(String node, String volume) {
    return Optional.ofNullable(inventories.get(node)).map(inventory -> inventory.used().get(volume));
  }

  boolean has(LocalClaim claim) {
    var replicas = Replicas.of(claim.volume()).orElse(Replicas.NONE);
    return PersistentVolumes.localNodes(claim.volume()).stream()
        .anyMatch(node -> usedBytes(node, claim.volume().name()).isPresent()
            && replicas.copyOn(node).filter(copy -> copy.status().partial()).isEmpty());
  }

  public boolean isUnresponsive(String node) {
    return down.contains(node) || failures.containsKey(node);
  }

  /** Returns the nodes that returned no inventory, and so may have any volume. */
  List<String> unresponsive() {
    return Stream.concat(down.stream(), failures.keySet().stream()).filter(node -> !outdated.contains(node)).toList();
  }

  public List<PlacedCopy> copies() {
    return inventories.entrySet().stream()
        .flatMap(each -> copies(each.getValue()).map(copy -> new PlacedCopy(each.getKey(), copy))).toList();
  }

  List<PlacedCopy> copies(String volume) {
    return copies().stream().filter(each -> each.copy().volume().equals(volume)).toList();
  }

  private static Stream<NodeCopy> copies(Inventory inventory) {
    return !inventory.copies().isEmpty() ? inventory.copies().stream() : Stream.concat(
        inventory.used().entrySet().stream()
            .map(each -> new NodeCopy(each.getKey(), NodeCopy.Role.LIVE, "", each.getValue())),
        inventory.setAside().stream().map(path -> NodeCopy.setAside(path, -1)));
  }
}

package dev.keelson.agent.node;

import dev.keelson.orchestrator.types.core.v1.NodeStatus;
import dev.keelson.orchestrator.value.Quantity;
import dev.keelson.orchestrator.view.MapView;
import java.util.Map;

/**
 * Reconciles the capacity and allocatable resources in a node's status. The agent sets its own resources, such as cpu
 * and those of device plugins. What others add to the capacity is kept and becomes allocatable, as with kubelet.
 */
public final class ReportedResources {
  private ReportedResources() {}

  /** Whether this is the name of an extended resource, such as {@code example.com/dongle}. */
  public static boolean isExtended(String name) {
    return name.contains("/") && !name.contains("kubernetes.io/");
  }

  /** Sets entries of a merge patch, or removes them with null, so that allocatable follows the capacity of others. */
  static void patchAllocatable(LiveNode live, NodeStatus status, NodeStatus patch) {
    var capacity = status.capacity().texts();
    var own = live.capacityNow();
    capacity.forEach((name, amount) -> {
      if (!own.containsKey(name) && !has(status.allocatable(), name, amount)) {
        patch.editAllocatable().texts().put(name, amount);
      }
    });
    status.allocatable().keySet().stream()
        .filter(name -> isExtended(name) && !capacity.containsKey(name) && !own.containsKey(name))
        .forEach(name -> patch.editAllocatable().putNull(name));
  }

  /** Whether a status needs no change. */
  static boolean areCurrent(LiveNode live, NodeStatus status) {
    var patch = NodeStatus.empty();
    patchAllocatable(live, status, patch);
    return patch.isEmpty() && contains(status.capacity(), live.capacityNow())
        && contains(status.allocatable(), live.allocatableNow());
  }

  private static boolean contains(MapView<Quantity> stored, Map<String, String> own) {
    return own.entrySet().stream().allMatch(each -> has(stored, each.getKey(), each.getValue()));
  }

  /** Compares by value, because the API rewrites quantities in their canonical form. */
  private static boolean has(MapView<Quantity> stored, String name, String amount) {
    return stored.containsKey(name) && Quantity.parse(amount).compareTo(stored.getOrZero(name)) == 0;
  }
}

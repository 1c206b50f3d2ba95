package dev.keelson.agent.node.machine;

import dev.keelson.orchestrator.value.Quantity;
import java.util.HashMap;
import java.util.Map;

/**
 * Resources that are reserved and not available to pods.
 *
 * @param quantities the amounts by resource: kubelet's kube-reserved and system-reserved together
 * @param memoryFree the eviction threshold for memory, which no pod may count on
 * @param diskFree the eviction threshold for ephemeral storage
 */
public record Reserve(Map<String, Quantity> quantities, Quantity memoryFree, Quantity diskFree) {
  public Reserve {
    quantities = Map.copyOf(quantities);
  }

  public Reserve plus(Map<String, Quantity> more) {
    var sums = new HashMap<>(quantities);
    more.forEach((resource, amount) -> sums.merge(resource, amount, Quantity::plus));
    return new Reserve(sums, memoryFree, diskFree);
  }
}

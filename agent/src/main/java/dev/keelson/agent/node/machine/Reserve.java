package dev.keelson.agent.node.machine;

import dev.keelson.orchestrator.value.Quantity;
import java.util.HashMap;
import java.util.Map;

/**
 * Resources that are reserved and not available to pods.
 *
 * @param quantities by resource: kubelet's kube-reserved and system-reserved together
 * @param memoryFree below it pods are evicted, so no pod may count on it
 * @param diskFree likewise, of ephemeral storage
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

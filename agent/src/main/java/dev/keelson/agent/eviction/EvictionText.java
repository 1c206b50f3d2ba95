package dev.keelson.agent.eviction;

import dev.keelson.agent.node.machine.Capacity;
import dev.keelson.agent.node.machine.Resource;
import dev.keelson.orchestrator.pod.PodAmounts;
import dev.keelson.orchestrator.value.Quantity;
import java.math.BigDecimal;

/** Builds the message of an eviction, as kubelet writes it. */
final class EvictionText {
  private EvictionText() {}

  static String shortage(Threshold threshold, Capacity resourceCapacity, Victim victim) {
    var name = Victim.resourceName(threshold.resource());
    var text = new StringBuilder("The node was low on resource: ").append(name).append(". Threshold quantity: ")
        .append(threshold.minimumFree(resourceCapacity.capacity()).text()).append(", available: ")
        .append(amount(threshold.resource(), resourceCapacity.available())).append(". ");
    PodAmounts.requestsOf(victim.pod().spec()).find(name)
        .filter(requested -> victim.consumption().total() > requested.value())
        .ifPresent(requested -> text.append("Pod ").append(victim.pod().name()).append(" was using ")
            .append(amount(threshold.resource(), victim.consumption().total())).append(", request is ")
            .append(requested.text()).append(", has larger consumption of ").append(name).append(". "));
    for (var container : victim.pod().spec().containers()) {
      var used = victim.consumption().byContainer().get(container.name());
      var requested = PodAmounts.requestsOf(container).get(name);
      if (used != null && used > requested.value()) {
        text.append("Container ").append(container.name()).append(" was using ")
            .append(amount(threshold.resource(), used)).append(", request is ").append(requested.text())
            .append(", has larger consumption of ").append(name).append(". ");
      }
    }
    return text.toString();
  }

  private static String amount(Resource resource, long number) {
    return switch (resource) {
      case MEMORY, DISK, IMAGE_DISK -> bytes(number);
      case FILES, IMAGE_FILES, PROCESSES -> Long.toString(number);
    };
  }

  static String bytes(long number) {
    return new Quantity(BigDecimal.valueOf(number), Quantity.Form.BINARY).text();
  }
}

package dev.keelson.agent.node.machine;

import dev.keelson.orchestrator.value.Quantity;
import java.util.Map;
import java.util.TreeMap;

/** Computes how much of a machine's capacity pods may use. */
final class Allocatable {
  private Allocatable() {}

  /** Subtracts the reserve from the capacity. No result is negative. */
  static Map<String, String> of(Map<String, String> capacity, Reserve reserve) {
    var allocatable = new TreeMap<String, String>();
    capacity.forEach((resource, text) -> {
      var all = Quantity.parse(text);
      var given = all.minus(reserve.quantities().getOrDefault(resource, Quantity.ZERO));
      var left = switch (resource) {
        case "memory" -> given.minus(reserve.memoryFree()).minus(hugePages(capacity));
        case "ephemeral-storage" -> inBytes(given.minus(reserve.diskFree()));
        default -> given;
      };
      allocatable.put(resource, left.amount().signum() < 0 ? "0" : left.text());
    });
    return allocatable;
  }

  /** The kernel counts huge pages as memory, but only pods that request them can use them. */
  private static Quantity hugePages(Map<String, String> capacity) {
    return capacity.entrySet().stream().filter(entry -> entry.getKey().startsWith("hugepages-"))
        .map(entry -> Quantity.parse(entry.getValue())).reduce(Quantity.ZERO, Quantity::plus);
  }

  /** Converts to the decimal form that kubelet writes. */
  private static Quantity inBytes(Quantity amount) {
    return new Quantity(amount.amount(), Quantity.Form.DECIMAL);
  }
}

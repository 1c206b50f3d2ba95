package dev.keelson.agent.eviction;

import dev.keelson.agent.node.machine.Capacity;
import dev.keelson.agent.node.machine.Resource;
import dev.keelson.orchestrator.value.Quantity;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * An eviction threshold: the node is short of a resource when less than this is available.
 *
 * @param grace how long the shortage may last before pods are evicted; zero for a hard threshold
 * @param reclaim how much more than {@code minimum} must be available before a shortage is over
 */
public record Threshold(Resource resource, Amount minimum, Duration grace, Amount reclaim) {
  static final Map<String, Resource> SIGNALS = Map.of("memory.available", Resource.MEMORY,
      "nodefs.available", Resource.DISK, "nodefs.inodesFree", Resource.FILES, "imagefs.available", Resource.IMAGE_DISK,
      "imagefs.inodesFree", Resource.IMAGE_FILES, "pid.available", Resource.PROCESSES);

  /** Kubelet's default evictionHard, plus a reserve of PIDs: without it, no process could be started for repairs. */
  public static final String DEFAULT_HARD = "memory.available<100Mi,nodefs.available<10%,nodefs.inodesFree<5%,"
      + "imagefs.available<15%,imagefs.inodesFree<5%,pid.available<5%";

  /**
   * Parses a text like kubelet's {@code --eviction-hard}: {@code memory.available<100Mi,nodefs.available<10%}.
   *
   * @throws IllegalArgumentException with a message for the operator
   */
  public static List<Threshold> parse(String text) {
    // As with kubelet, 100% turns a threshold off.
    return Stream.of(text.split(",", -1)).map(String::strip).filter(part -> !part.isEmpty()).map(Threshold::parseOne)
        .filter(threshold -> !threshold.minimum().isHundredPercent()).toList();
  }

  private static Threshold parseOne(String part) {
    int middle = part.indexOf('<');
    var resource = SIGNALS.get(part.substring(0, Math.max(0, middle)).strip());
    if (resource == null) {
      throw new IllegalArgumentException("\"" + part + "\" is not a valid threshold: use SIGNAL<AMOUNT, for example"
          + " memory.available<100Mi; the signals are " + String.join(", ", new TreeSet<>(SIGNALS.keySet())));
    }
    var amountText = part.substring(middle + 1).strip();
    var minimum = Amount.parse(amountText).orElseThrow(() -> new IllegalArgumentException(
        "\"" + part + "\" is not a valid threshold: \"" + amountText + "\" is not an amount such as 100Mi or 10%"));
    return new Threshold(resource, minimum, Duration.ZERO, Amount.ZERO);
  }

  static String signal(Resource resource) {
    return SIGNALS.entrySet().stream().filter(signal -> signal.getValue() == resource).findFirst().orElseThrow()
        .getKey();
  }

  /** As with kubelet, a soft threshold with a grace period of zero is a hard one. */
  boolean isSoft() {
    return grace.isPositive();
  }

  /** Returns how much of a resource must stay free; zero if it has no threshold. */
  public static Quantity minimumFree(List<Threshold> thresholds, Resource resource, long capacity) {
    return thresholds.stream().filter(threshold -> threshold.resource() == resource)
        .map(threshold -> threshold.minimumFree(capacity)).max(Comparator.naturalOrder()).orElse(Quantity.ZERO);
  }

  /** Returns the amount that must stay available, given the total capacity. */
  Quantity minimumFree(long capacity) {
    return minimum.resolve(capacity);
  }

  /** A resource without a limit is never short. */
  boolean isMet(Capacity resourceCapacity) {
    return resourceCapacity.capacity() > 0 && resourceCapacity.available() < minimumFree(resourceCapacity.capacity())
        .value();
  }

  /** Whether a shortage that has begun still lasts. */
  boolean isUnresolved(Capacity resource) {
    return resource.capacity() > 0
        && resource.available() < minimumFree(resource.capacity()).plus(reclaim.resolve(resource.capacity())).value();
  }
}

package dev.keelson.orchestrator.scheduler.snapshot.node;

import dev.keelson.orchestrator.pod.Amounts;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Quantities of resources as integers.
 *
 * @param extended all other resources by name, such as huge pages and devices
 */
public record Resources(long milliCpu, long memoryBytes, long ephemeralBytes, SortedMap<String, Long> extended) {
  public static final Resources NONE = new Resources(0, 0, 0, Collections.emptySortedMap());

  /** Pods are counted separately: see {@link NodeFacts#podsMax}. */
  private static final String PODS = "pods";

  public static Resources of(Amounts amounts) {
    var extended = new TreeMap<String, Long>();
    amounts.byName().forEach((name, amount) -> {
      if (!hasOwnField(name) && !name.equals(PODS)) {
        extended.put(name, amount.value());
      }
    });
    return new Resources(amounts.get("cpu").milliValue(), amounts.get("memory").value(),
        amounts.get("ephemeral-storage").value(),
        extended.isEmpty() ? NONE.extended : Collections.unmodifiableSortedMap(extended));
  }

  private static boolean hasOwnField(String name) {
    return name.equals("cpu") || name.equals("memory") || name.equals("ephemeral-storage");
  }

  /** Returns the amount of a resource by name; {@code cpu} is in thousandths. */
  public long amount(String name) {
    return switch (name) {
      case "cpu" -> milliCpu;
      case "memory" -> memoryBytes;
      case "ephemeral-storage" -> ephemeralBytes;
      default -> extended.getOrDefault(name, 0L);
    };
  }

  public Resources plus(Resources other) {
    return new Resources(milliCpu + other.milliCpu, memoryBytes + other.memoryBytes,
        ephemeralBytes + other.ephemeralBytes, merged(other, 1));
  }

  public Resources minus(Resources other) {
    return new Resources(milliCpu - other.milliCpu, memoryBytes - other.memoryBytes,
        ephemeralBytes - other.ephemeralBytes, merged(other, -1));
  }

  private SortedMap<String, Long> merged(Resources other, int sign) {
    if (other.extended.isEmpty()) {
      return extended;
    }
    var sum = new TreeMap<>(extended);
    for (Map.Entry<String, Long> entry : other.extended.entrySet()) {
      sum.merge(entry.getKey(), sign * entry.getValue(), Long::sum);
    }
    sum.values().removeIf(amount -> amount == 0);
    return Collections.unmodifiableSortedMap(sum);
  }
}

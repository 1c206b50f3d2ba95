package dev.keelson.agent.eviction;

import dev.keelson.agent.node.Pressure;
import dev.keelson.agent.node.machine.Capacity;
import dev.keelson.agent.node.machine.Resource;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Tracks which resources the node is short of, and since when. Only the worker of {@link Evictor} calls it. */
final class PressureTracker {
  private final Duration transition;
  private final List<Threshold> thresholds;
  private final Map<Threshold, Instant> crossedSince = new HashMap<>();
  private final Map<Pressure, Instant> lastSeen = new EnumMap<>(Pressure.class);
  private final Set<Pressure> current = EnumSet.noneOf(Pressure.class);
  private List<Threshold> due = List.of();

  PressureTracker(EvictionPolicy policy) {
    this.transition = policy.transition();
    // Sorts memory first, to act before the kernel's OOM killer does.
    this.thresholds = policy.thresholds().stream().sorted(Comparator.comparing(Threshold::resource)).toList();
  }

  /** Records the current capacities, and returns the thresholds that have been crossed beyond their grace period. */
  List<Threshold> update(Map<Resource, Capacity> capacities, Instant now) {
    var wasDue = due;
    due = new ArrayList<>();
    current.clear();
    for (var threshold : thresholds) {
      var resourceCapacity = capacities.get(threshold.resource());
      if (resourceCapacity == null || !(threshold.isMet(resourceCapacity)
          || (wasDue.contains(threshold) && threshold.isUnresolved(resourceCapacity)))) {
        crossedSince.remove(threshold);
        continue;
      }
      current.add(pressure(threshold.resource()));
      lastSeen.put(pressure(threshold.resource()), now);
      if (!now.isBefore(crossedSince.computeIfAbsent(threshold, _ -> now).plus(threshold.grace()))) {
        due.add(threshold);
      }
    }
    return List.copyOf(due);
  }

  Set<Pressure> pressures(Instant now) {
    var pressures = EnumSet.copyOf(current);
    lastSeen.forEach((pressure, seen) -> {
      if (now.isBefore(seen.plus(transition))) {
        pressures.add(pressure);
      }
    });
    return pressures;
  }

  private static Pressure pressure(Resource resource) {
    return switch (resource) {
      case MEMORY -> Pressure.MEMORY;
      case DISK, FILES, IMAGE_DISK, IMAGE_FILES -> Pressure.DISK;
      case PROCESSES -> Pressure.PID;
    };
  }
}

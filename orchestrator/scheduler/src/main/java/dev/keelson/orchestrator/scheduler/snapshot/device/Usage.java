package dev.keelson.orchestrator.scheduler.snapshot.device;

import dev.keelson.orchestrator.types.resource.v1.AllocationResult;
import dev.keelson.orchestrator.value.Quantity;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tracks which devices are allocated, and how much of their capacities and of their pools' counters. Only the thread of
 * one scheduling attempt uses an instance.
 */
public final class Usage {
  private final Inventory inventory;
  private final Map<DeviceId, Integer> users = new HashMap<>();
  private final Set<DeviceId> exclusive = new HashSet<>();
  private final Map<Supply, Quantity> used = new HashMap<>();

  /** Sums up the allocations, except those with admin access, which consume nothing. */
  public Usage(Inventory inventory, List<AllocationResult> allocations) {
    this.inventory = inventory;
    for (var allocation : allocations) {
      for (var result : allocation.devices().results()) {
        if (!result.adminAccess().orElse(false)) {
          take(DeviceId.of(result), result.hasShareID(), result.consumedCapacity());
        }
      }
    }
  }

  /** Whether the device can be allocated once more, regardless of its remaining capacity. */
  public boolean isAvailable(PoolDevice device) {
    if (users.containsKey(device.id())) {
      return device.isShareable() && !exclusive.contains(device.id());
    }
    return device.counters().entrySet().stream()
        .allMatch(counter -> fits(counter.getKey(), counter.getValue(), inventory.total(counter.getKey())));
  }

  /** Whether so much of the device's capacity is left. */
  public boolean hasRoom(PoolDevice device, Map<String, Quantity> consumed) {
    return consumed.entrySet().stream().allMatch(each -> fits(new Supply(device.id(), false, each.getKey()),
        each.getValue(), device.fields().capacity().getOrZero(each.getKey()).value()));
  }

  private boolean fits(Supply supply, Quantity more, Quantity total) {
    return used.getOrDefault(supply, Quantity.ZERO).plus(more).compareTo(total) <= 0;
  }

  /** Records an allocation. A device consumes its counters once, however many claims share it. */
  public void take(DeviceId id, boolean shared, Map<String, Quantity> consumed) {
    if (users.merge(id, 1, Integer::sum) == 1) {
      counters(id).forEach((supply, amount) -> used.merge(supply, amount, Quantity::plus));
    }
    if (!shared) {
      exclusive.add(id);
    }
    consumed.forEach((name, amount) -> used.merge(new Supply(id, false, name), amount, Quantity::plus));
  }

  /** Undoes {@link #take} of a device that was open. */
  public void release(DeviceId id, Map<String, Quantity> consumed) {
    if (users.computeIfPresent(id, (_, count) -> count == 1 ? null : count - 1) == null) {
      counters(id).forEach((supply, amount) -> used.merge(supply, amount, Quantity::minus));
    }
    exclusive.remove(id);
    consumed.forEach((name, amount) -> used.merge(new Supply(id, false, name), amount, Quantity::minus));
  }

  private Map<Supply, Quantity> counters(DeviceId id) {
    return inventory.device(id).map(PoolDevice::counters).orElse(Map.of());
  }
}

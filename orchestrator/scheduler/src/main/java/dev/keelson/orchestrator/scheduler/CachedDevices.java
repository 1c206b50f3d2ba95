package dev.keelson.orchestrator.scheduler;

import dev.keelson.orchestrator.client.informer.Informers;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.scheduler.snapshot.device.DeviceObjects;
import dev.keelson.orchestrator.scheduler.snapshot.device.Inventory;
import dev.keelson.orchestrator.scheduler.snapshot.device.Selectors;
import dev.keelson.orchestrator.types.ObjectType;
import dev.keelson.orchestrator.types.resource.v1.AllocationResult;
import dev.keelson.orchestrator.types.resource.v1.DeviceClass;
import dev.keelson.orchestrator.types.resource.v1.ResourceClaim;
import dev.keelson.orchestrator.types.resource.v1.ResourceSlice;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads claims, slices and classes from informers, and adds the allocations that the informer does not have yet. Only
 * the worker "scheduler" uses an instance, or the thread of one request for an explanation.
 */
final class CachedDevices implements DeviceObjects {
  static final List<ObjectType<?>> TYPES = List.of(ResourceClaim.TYPE, ResourceSlice.TYPE, DeviceClass.TYPE);

  private final Informers informers;
  private final InstantSource clock;
  private final Selectors selectors = new Selectors();

  /** Allocations by the uid of their claim. */
  private final Map<String, AllocationResult> assumed = new HashMap<>();

  private @Nullable Inventory inventory;
  private @Nullable List<DeviceClass> classes;

  /** Starts no informer; each starts at its first use. */
  CachedDevices(Informers informers, InstantSource clock) {
    this.clock = clock;
    this.informers = informers;
  }

  /**
   * Starts an attempt, which reads the classes once. If only its filters saw a new class, the pod would be bound
   * without a device.
   */
  void beginAttempt() {
    classes = null;
  }

  void slicesChanged() {
    inventory = null;
  }

  /** Counts the devices as allocated from now on. */
  void assume(ResourceClaim claim, AllocationResult allocation) {
    assumed.put(claim.uid(), allocation);
  }

  void forget(ResourceClaim claim) {
    assumed.remove(claim.uid());
  }

  /** The same object as the informer has it now; empty if it has been deleted. */
  Optional<ResourceClaim> current(ResourceClaim claim) {
    return informers.of(ResourceClaim.TYPE).get(ObjectKey.of(claim))
        .filter(cached -> cached.uid().equals(claim.uid()));
  }

  boolean isSynced() {
    return informers.synced().isDone();
  }

  @Override
  public Optional<ResourceClaim> resourceClaim(String namespace, String name) {
    return informers.of(ResourceClaim.TYPE).get(new ObjectKey(namespace, name));
  }

  @Override
  public boolean isBeingAllocated(ResourceClaim claim) {
    return assumed.containsKey(claim.uid());
  }

  @Override
  public List<AllocationResult> allocations() {
    var byUid = new HashMap<>(assumed);
    for (var claim : informers.of(ResourceClaim.TYPE).all()) {
      if (claim.status().hasAllocation()) {
        byUid.put(claim.uid(), claim.status().allocation());
      }
    }
    return List.copyOf(byUid.values());
  }

  @Override
  public List<DeviceClass> classes() {
    if (classes == null) {
      classes = informers.of(DeviceClass.TYPE).all();
    }
    return classes;
  }

  @Override
  public Inventory inventory() {
    if (inventory == null) {
      inventory = new Inventory(informers.of(ResourceSlice.TYPE).all());
    }
    return inventory;
  }

  @Override
  public Selectors selectors() {
    return selectors;
  }

  @Override
  public InstantSource clock() {
    return clock;
  }
}

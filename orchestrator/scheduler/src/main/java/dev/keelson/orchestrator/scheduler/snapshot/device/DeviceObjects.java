package dev.keelson.orchestrator.scheduler.snapshot.device;

import dev.keelson.orchestrator.types.resource.v1.AllocationResult;
import dev.keelson.orchestrator.types.resource.v1.DeviceClass;
import dev.keelson.orchestrator.types.resource.v1.ResourceClaim;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** Provides the current objects of dynamic resource allocation, which must not be changed. Not thread-safe. */
public interface DeviceObjects {
  Optional<ResourceClaim> resourceClaim(String namespace, String name);

  /** Whether the scheduler has chosen devices for the claim, and has not seen the result of writing them. */
  boolean isBeingAllocated(ResourceClaim claim);

  /** The allocations of all claims, also those that are being written. */
  List<AllocationResult> allocations();

  List<DeviceClass> classes();

  Inventory inventory();

  Selectors selectors();

  /** Returns the clock for the timeout of a search. */
  InstantSource clock();
}

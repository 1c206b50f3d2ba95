package dev.keelson.orchestrator.scheduler.snapshot.device;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** Provides the objects of dynamic resource allocation in their current state. They must not be changed. */
public interface DeviceObjects {
  Optional<ObjectNode> resourceClaim(String namespace, String name);

  /** Whether the scheduler has chosen devices for the claim, and has not seen the result of writing them. */
  boolean isBeingAllocated(ObjectNode claim);

  /** The allocations of all claims, also those that are being written. */
  List<JsonNode> allocations();

  List<ObjectNode> classes();

  Inventory inventory();

  Selectors selectors();

  /** For the timeout of a search. */
  InstantSource clock();
}

package dev.keelson.orchestrator.scheduler;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.informer.Informers;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.scheduler.snapshot.device.DeviceObjects;
import dev.keelson.orchestrator.scheduler.snapshot.device.Inventory;
import dev.keelson.orchestrator.scheduler.snapshot.device.Selectors;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads claims, slices and classes from informers, and adds the allocations that the informer does not have yet. For
 * the scheduling thread.
 */
final class InformedDevices implements DeviceObjects {
  static final List<ResourceType> TYPES =
      List.of(ResourceTypes.RESOURCE_CLAIMS, ResourceTypes.RESOURCE_SLICES, ResourceTypes.DEVICE_CLASSES);

  private final Informers informers;
  private final InstantSource clock;
  private final Selectors selectors = new Selectors();

  /** Allocations by the uid of their claim. */
  private final Map<String, JsonNode> assumed = new HashMap<>();

  private @Nullable Inventory inventory;

  /** It starts no informer until it is asked. */
  InformedDevices(Informers informers, InstantSource clock) {
    this.clock = clock;
    this.informers = informers;
  }

  void slicesChanged() {
    inventory = null;
  }

  /** From now on, the devices count as allocated. */
  void assume(ObjectNode claim, JsonNode allocation) {
    assumed.put(Metadata.uid(claim), allocation);
  }

  void forget(ObjectNode claim) {
    assumed.remove(Metadata.uid(claim));
  }

  /** The same object as the informer has it now; empty if it has been deleted. */
  Optional<ObjectNode> current(ObjectNode claim) {
    return informers.of(ResourceTypes.RESOURCE_CLAIMS).get(ObjectKey.of(claim))
        .filter(cached -> Metadata.uid(cached).equals(Metadata.uid(claim)));
  }

  boolean isSynced() {
    return informers.synced().isDone();
  }

  @Override
  public Optional<ObjectNode> resourceClaim(String namespace, String name) {
    return informers.of(ResourceTypes.RESOURCE_CLAIMS).get(new ObjectKey(namespace, name));
  }

  @Override
  public boolean isBeingAllocated(ObjectNode claim) {
    return assumed.containsKey(Metadata.uid(claim));
  }

  @Override
  public List<JsonNode> allocations() {
    var byUid = new HashMap<>(assumed);
    for (var claim : informers.of(ResourceTypes.RESOURCE_CLAIMS).all()) {
      if (claim.path("status").has("allocation")) {
        byUid.put(Metadata.uid(claim), claim.path("status").path("allocation"));
      }
    }
    return List.copyOf(byUid.values());
  }

  @Override
  public List<ObjectNode> classes() {
    return informers.of(ResourceTypes.DEVICE_CLASSES).all();
  }

  @Override
  public Inventory inventory() {
    if (inventory == null) {
      inventory = new Inventory(informers.of(ResourceTypes.RESOURCE_SLICES).all());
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

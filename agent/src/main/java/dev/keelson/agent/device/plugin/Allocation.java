package dev.keelson.agent.device.plugin;

import java.util.List;
import java.util.Objects;

/**
 * The devices of one resource that one container has. It is also the format of the checkpoint.
 *
 * @param complete false if only the IDs are known, because the checkpoint was lost
 * @param preStart whether the plugin wants to be called before each start of the container
 */
public record Allocation(
    String container, String resource, List<String> ids, boolean complete, boolean preStart, DeviceEdits edits) {
  public Allocation {
    Objects.requireNonNull(container);
    Objects.requireNonNull(resource);
    Objects.requireNonNull(edits);
    ids = List.copyOf(ids);
  }

  boolean belongsTo(String container, String resource) {
    return this.container.equals(container) && this.resource.equals(resource);
  }
}

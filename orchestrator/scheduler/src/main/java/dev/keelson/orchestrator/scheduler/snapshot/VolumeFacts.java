package dev.keelson.orchestrator.scheduler.snapshot;

import dev.keelson.orchestrator.volume.CsiVolume;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The properties of a persistent volume that matter for scheduling.
 *
 * @param zones labels of which a node must have one of the values, if it has such labels at all
 * @param attachment empty when nothing is attached to the node for it
 */
public record VolumeFacts(String name, VolumeTopology reach, Map<String, Set<String>> zones,
    Optional<Attachment> attachment) {
  public VolumeFacts {
    zones = Map.copyOf(zones);
  }

  /**
   * A node takes so many of each driver.
   *
   * @param handle the same for all who share it on a node
   */
  public record Attachment(String driver, String handle) {
    public static Attachment of(CsiVolume volume) {
      return new Attachment(volume.driver(), volume.handle());
    }
  }
}

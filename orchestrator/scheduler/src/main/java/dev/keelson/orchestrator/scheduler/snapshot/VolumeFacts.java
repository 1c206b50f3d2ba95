package dev.keelson.orchestrator.scheduler.snapshot;

import dev.keelson.orchestrator.volume.CsiVolume;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The properties of a persistent volume that matter for scheduling.
 *
 * @param zones the allowed values of each zone label, for nodes that have zone labels
 * @param attachment empty when nothing is attached to the node for it
 */
public record VolumeFacts(String name, VolumeTopology reach, Map<String, Set<String>> zones,
    Optional<Attachment> attachment) {
  public VolumeFacts {
    zones = Map.copyOf(zones);
  }

  /**
   * A volume that counts towards a node's attach limit for its driver.
   *
   * @param handle identifies the volume, so that pods that share it count it once
   */
  public record Attachment(String driver, String handle) {
    public static Attachment of(CsiVolume volume) {
      return new Attachment(volume.driver(), volume.handle());
    }
  }
}

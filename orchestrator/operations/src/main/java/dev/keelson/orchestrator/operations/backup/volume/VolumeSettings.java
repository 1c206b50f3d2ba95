package dev.keelson.orchestrator.operations.backup.volume;

import dev.keelson.orchestrator.operations.backup.s3.S3Flags;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import java.time.Duration;
import java.util.List;

/** The checked {@link VolumeFlags} of a backup that includes volumes. */
public record VolumeSettings(List<VolumeChoice> choices, String base, S3Flags s3, Duration timeout) {
  boolean includes(PersistentVolumeClaim claim) {
    return choices.stream().anyMatch(choice -> choice.matches().test(claim));
  }

  /** Returns the settings whose change makes a new backup due. */
  public String fingerprint() {
    return choices + base;
  }
}

package dev.keelson.orchestrator.operations.backup.destination;

import dev.keelson.orchestrator.operations.backup.file.Manifest;
import dev.keelson.orchestrator.volume.data.BackupCopy;
import java.time.Instant;

/**
 * When a backup of the store was taken.
 *
 * @param revision the store's revision, which unlike the time cannot be wrong; 0 if it is unknown
 */
public record Moment(Instant time, long revision) {
  /** A moment later than all others. */
  public static final Moment END = new Moment(Instant.MAX, Long.MAX_VALUE);

  public static Moment of(Manifest manifest) {
    return new Moment(manifest.taken(), manifest.revision());
  }

  /** Whether the catalog had the copy at this moment. Copies of earlier releases have only a time. */
  public boolean includes(BackupCopy copy) {
    boolean hasRevisions = revision > 0 && copy.revision() > 0;
    return hasRevisions ? copy.revision() < revision : !Instant.parse(copy.time()).isAfter(time);
  }
}

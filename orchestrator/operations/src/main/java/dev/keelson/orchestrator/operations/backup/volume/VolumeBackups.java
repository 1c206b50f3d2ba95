package dev.keelson.orchestrator.operations.backup.volume;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The part of a backup that is in restic repositories. An owner is a series of store backups with one retention. */
public interface VolumeBackups {
  /** The owner of the copies that belong to named backups, which are never deleted. */
  String PINNED = "";

  /**
   * Backs up as many of the chosen volumes as possible.
   *
   * @param since volumes of which the owner has a later copy are skipped
   * @return the claims that are lacking, with the cause; empty if none is
   */
  Optional<String> copy(VolumeSettings settings, String owner, Instant since) throws InterruptedException;

  /**
   * Deletes the owner's copies that no store backup needs. Those that it cannot delete are left for the next call.
   *
   * @param retained the times of the store's backups
   * @return how many were deleted
   */
  int prune(VolumeSettings settings, String owner, List<Instant> retained) throws InterruptedException;
}

package dev.keelson.orchestrator.operations.backup.volume;

import dev.keelson.orchestrator.operations.backup.destination.Moment;
import dev.keelson.orchestrator.volume.data.Handling;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The part of a backup that is in restic repositories. An owner is a series of store backups with one retention. */
public interface VolumeBackups {
  /** The owner of the copies that belong to named backups, which are never deleted. */
  String PINNED = "";

  /**
   * A request for new copies.
   *
   * @param attempt see {@link Handling#attempt}
   * @param since volumes of which the owner has a later copy are skipped
   */
  record Round(String owner, String attempt, Moment since) {}

  /**
   * The store's backups, on which the retention of the owner's copies depends.
   *
   * @param expired those that have just been deleted, and whose copies should therefore still exist
   * @param interval of the schedule, which reads a part of the data each time; zero for none
   */
  record Series(String owner, List<Moment> retained, List<Moment> expired, Duration interval) {}

  /**
   * The outcome of {@link #prune}.
   *
   * @param loss names the snapshots that were found to be missing or damaged for the first time
   */
  record Pruned(int deleted, Optional<String> loss) {
    public static final Pruned NOTHING = new Pruned(0, Optional.empty());
  }

  /**
   * Backs up as many of the chosen volumes as possible.
   *
   * @return the claims that are lacking, with the cause; empty if none is
   */
  Optional<String> copy(VolumeSettings settings, Round round) throws InterruptedException;

  /**
   * Checks the repositories, and deletes the owner's copies that no store backup needs. What it cannot check or delete
   * is left for the next call.
   */
  Pruned prune(VolumeSettings settings, Series series) throws InterruptedException;
}

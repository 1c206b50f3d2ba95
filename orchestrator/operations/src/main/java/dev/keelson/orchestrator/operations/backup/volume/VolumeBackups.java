package dev.keelson.orchestrator.operations.backup.volume;

import dev.keelson.orchestrator.operations.backup.destination.Moment;
import dev.keelson.orchestrator.volume.data.BackupRecord;
import dev.keelson.orchestrator.volume.data.RepositoryOptions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Copies, checks and prunes the volumes of a backup, which are kept in restic repositories. The owner of a copy is the
 * series of store backups whose retention decides when the copy is deleted. Calls block, one at a time.
 */
public interface VolumeBackups {
  /** The owner of the copies that belong to named backups, which are never deleted. */
  String PINNED = "";

  /**
   * A request for new copies.
   *
   * @param attempt see {@link RepositoryOptions#attempt}
   * @param since volumes of which the owner has a later copy are skipped
   */
  record CopyRequest(String owner, String attempt, Moment since) {}

  /**
   * The store's backups, on which the retention of the owner's copies depends.
   *
   * @param interval the backup interval, or zero without a schedule; each scheduled check reads a part of the data
   */
  record Series(String owner, List<Moment> retained, Duration interval) {}

  /**
   * The outcome of {@link #check}.
   *
   * @param loss names the snapshots that were found to be missing or damaged for the first time
   * @param sound the volumes without such a snapshot
   */
  record CheckResult(Optional<String> loss, List<CheckedVolume> sound) {
    public static final CheckResult NOTHING = new CheckResult(Optional.empty(), List.of());
  }

  /** A record with only the copies in the checked repository. */
  record CheckedVolume(BackupRecord record, SnapshotChecks survey) {}

  /**
   * Backs up as many of the chosen volumes as possible.
   *
   * @return the claims that are lacking, with the cause; empty if none is
   */
  Optional<String> copy(VolumeSettings settings, CopyRequest round) throws InterruptedException;

  /** Checks the repositories. The catalog gets the findings, or the reason why there are none. */
  CheckResult check(VolumeSettings settings, Series series) throws InterruptedException;

  /** Deletes the owner's copies that no store backup needs, and returns how many. The next call retries failures. */
  int prune(VolumeSettings settings, Series series, CheckResult checked) throws InterruptedException;
}

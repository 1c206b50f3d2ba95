package dev.keelson.orchestrator.operations.backup.volume;

import dev.keelson.orchestrator.operations.backup.destination.Moment;
import dev.keelson.orchestrator.volume.data.BackupCopy;
import dev.keelson.orchestrator.volume.data.BackupRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides which snapshots of one volume to delete after their check. Has no side effects. */
record PrunePlan(List<Deletion> deletions) {
  /** {@code kept} are the intact snapshots that stay; the node checks again that they exist. */
  record Deletion(String node, List<String> snapshots, List<String> kept) {}

  /** {@code record} must have only the copies in the checked repository, newest first. */
  static PrunePlan of(BackupRecord record, SnapshotChecks survey, VolumeBackups.Series series) {
    return new PrunePlan(deletions(record.copies(), ownedCopies(record, series), survey, series.retained()));
  }

  static List<BackupCopy> ownedCopies(BackupRecord record, VolumeBackups.Series series) {
    return record.copies().stream().filter(copy -> copy.server().equals(series.owner()) && !copy.pinned()).toList();
  }

  private static List<Deletion> deletions(List<BackupCopy> all, List<BackupCopy> own, SnapshotChecks survey,
      List<Moment> retained) {
    var expired = new ArrayList<>(own);
    Stream.concat(Stream.of(Moment.END), retained.stream())
        .forEach(moment -> expired.removeAll(needed(own, moment, survey)));
    var deletions = new ArrayList<Deletion>();
    for (var node : survey.verdicts().keySet()) {
      var seen = all.stream().filter(copy -> survey.isIntactOn(node, copy)).toList();
      var staying = seen.stream().filter(copy -> !expired.contains(copy)).toList();
      // A repository keeps its last snapshot: the newer ones elsewhere may be on a disk below a missing mount.
      var kept = staying.isEmpty() ? seen.stream().limit(1).toList() : staying;
      var snapshots = ids(expired.stream()
          .filter(copy -> !kept.contains(copy) && survey.deletingNode(copy).equals(Optional.of(node))));
      if (!kept.isEmpty() && !snapshots.isEmpty()) {
        deletions.add(new Deletion(node, snapshots, ids(kept.stream())));
      }
    }
    return deletions;
  }

  /** The newest copy at that moment, and the older ones down to one that is known to be intact. */
  private static List<BackupCopy> needed(List<BackupCopy> own, Moment moment, SnapshotChecks survey) {
    var earlier = own.stream().filter(moment::includes).toList();
    long unverified = earlier.stream().takeWhile(copy -> survey.of(copy) != SnapshotChecks.Condition.INTACT).count();
    return earlier.stream().limit(unverified + 1).toList();
  }

  private static List<String> ids(Stream<BackupCopy> copies) {
    return copies.map(BackupCopy::snapshot).toList();
  }
}

package dev.keelson.orchestrator.operations.backup.volume;

import dev.keelson.orchestrator.operations.backup.destination.Moment;
import dev.keelson.orchestrator.volume.data.BackupRecord;
import dev.keelson.orchestrator.volume.data.Copy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides which snapshots of one volume to delete after their check. Has no side effects. */
record PrunePlan(List<Deletion> deletions) {
  /** {@code kept} are the intact snapshots that stay; the node checks again that they exist. */
  record Deletion(String node, List<String> snapshots, List<String> kept) {}

  /** {@code record} must have only the copies in the checked repository, newest first. */
  static PrunePlan of(BackupRecord record, Survey survey, VolumeBackups.Series series) {
    return new PrunePlan(deletions(record.copies(), own(record, series), survey, series.retained()));
  }

  static List<Copy> own(BackupRecord record, VolumeBackups.Series series) {
    return record.copies().stream().filter(copy -> copy.server().equals(series.owner()) && !copy.pinned()).toList();
  }

  private static List<Deletion> deletions(List<Copy> all, List<Copy> own, Survey survey, List<Moment> retained) {
    var expired = new ArrayList<>(own);
    Stream.concat(Stream.of(Moment.END), retained.stream())
        .forEach(moment -> expired.removeAll(needed(own, moment, survey)));
    var deletions = new ArrayList<Deletion>();
    for (var node : survey.verdicts().keySet()) {
      var seen = all.stream().filter(copy -> survey.sees(node, copy)).toList();
      var staying = seen.stream().filter(copy -> !expired.contains(copy)).toList();
      // A repository keeps its last snapshot: the newer ones elsewhere may be on a disk below a missing mount.
      var kept = staying.isEmpty() ? seen.stream().limit(1).toList() : staying;
      var snapshots = ids(expired.stream()
          .filter(copy -> !kept.contains(copy) && survey.keeper(copy).equals(Optional.of(node))));
      if (!kept.isEmpty() && !snapshots.isEmpty()) {
        deletions.add(new Deletion(node, snapshots, ids(kept.stream())));
      }
    }
    return deletions;
  }

  /** The newest copy at that moment, and the older ones down to one that is known to be intact. */
  private static List<Copy> needed(List<Copy> own, Moment moment, Survey survey) {
    var earlier = own.stream().filter(moment::includes).toList();
    long doubtful = earlier.stream().takeWhile(copy -> survey.of(copy) != Survey.Condition.INTACT).count();
    return earlier.stream().limit(doubtful + 1).toList();
  }

  private static List<String> ids(Stream<Copy> copies) {
    return copies.map(Copy::snapshot).toList();
  }
}

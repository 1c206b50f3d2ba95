package dev.keelson.orchestrator.operations.backup.volume;

import dev.keelson.orchestrator.operations.backup.destination.Moment;
import dev.keelson.orchestrator.volume.data.BackupCopy;
import dev.keelson.orchestrator.volume.data.BackupRecord;
import dev.keelson.orchestrator.volume.data.CheckResult;
import dev.keelson.orchestrator.volume.data.RepositoryHealth;
import dev.keelson.orchestrator.volume.data.RepositoryOptions;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Derives the catalog's new audit record from the check of one volume's snapshots. Has no side effects.
 *
 * @param audit the record to store in the catalog
 * @param isNews whether a snapshot was lost since the last check
 */
record AuditPlan(RepositoryHealth audit, boolean isNews) {
  private static final Duration FULL_READ_PERIOD = Duration.ofDays(30);

  /** Returns the part of the data that a scheduled check reads, such as "3/8", so that all is read within a month. */
  static String part(Duration interval, long round) {
    if (interval.isZero()) {
      return "";
    }
    long checks = Math.max(1, FULL_READ_PERIOD.dividedBy(interval));
    long parts = Math.min(checks, RepositoryOptions.PARTS_MAX);
    long step = checks / parts;
    return round % step != 0 ? "" : (round / step % parts + 1) + "/" + parts;
  }

  /**
   * Compares the survey with the catalog.
   *
   * @param record the volume's record, with only the copies in the checked repository, newest first; at least one
   * @param restore the first revision after the last restore of the cluster; 0 if there was none
   */
  static AuditPlan of(BackupRecord record, SnapshotChecks survey, VolumeBackups.Series series, long restore) {
    var before = record.audit(record.copies().getFirst().base());
    var own = PrunePlan.ownedCopies(record, series);
    var lost = record.copies().stream().filter(copy -> switch (survey.of(copy)) {
      case INTACT -> false;
      case LOST -> true;
      case UNKNOWN -> before.lost().contains(copy.snapshot());
    }).toList();
    // Only these copies must exist. A restored catalog lists copies that were pruned later, other servers prune theirs
    // at any time, and copies of named backups are deleted by hand.
    var expected = Stream.concat(Stream.of(Moment.END), series.retained().stream())
        .flatMap(moment -> own.stream().filter(moment::includes).limit(1)).filter(copy -> copy.revision() >= restore)
        .collect(Collectors.toSet());
    var newlyLost = lost.stream().filter(copy -> !before.lost().contains(copy.snapshot())
        && (expected.contains(copy) || !survey.problem(copy).isEmpty())).toList();
    var shown = !newlyLost.isEmpty() ? newlyLost : record.copies().stream().limit(1).filter(lost::contains).toList();
    var problem = shown.isEmpty() ? ""
        : RepositoryHealth.describe(record.volume(), shown, survey.problem(shown.getFirst()));
    // A corrupt file is known to be gone only if every node that may have it has read again. Without its
    // repository, a node has read nothing.
    boolean isComplete = record.copies().stream().noneMatch(copy -> survey.of(copy) == SnapshotChecks.Condition.UNKNOWN)
        && survey.verdicts().values().stream().noneMatch(each -> each.intact().isEmpty() && !each.problem().isEmpty());
    var reread = survey.verdicts().values().stream().map(CheckResult::reread).filter(part -> !part.isEmpty())
        .findFirst().orElse(isComplete ? "" : before.reread());
    boolean advances = !series.interval().isZero() && before.reread().isEmpty() && !survey.verdicts().isEmpty();
    return new AuditPlan(new RepositoryHealth(lost.stream().map(BackupCopy::snapshot).toList(), problem, reread,
        before.round() + (advances ? 1 : 0)), !newlyLost.isEmpty());
  }
}

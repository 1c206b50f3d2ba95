package dev.keelson.orchestrator.operations.backup.volume;

import dev.keelson.orchestrator.operations.backup.destination.Moment;
import dev.keelson.orchestrator.volume.data.Audit;
import dev.keelson.orchestrator.volume.data.BackupRecord;
import dev.keelson.orchestrator.volume.data.Copy;
import dev.keelson.orchestrator.volume.data.Handling;
import dev.keelson.orchestrator.volume.data.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides what follows from the check of one volume's snapshots. Pure.
 *
 * @param audit what the catalog is to say from now on
 */
record PrunePlan(Audit audit, Action action) {
  private static final Duration READING_PERIOD = Duration.ofDays(30);

  /** What to do. */
  sealed interface Action {}

  /** A snapshot was lost since the last check. Nothing is deleted this time. */
  record Report(String loss) implements Action {}

  /** There may be nothing to delete. */
  record Delete(List<Deletion> deletions) implements Action {}

  /** @param kept intact in the same repository; the node checks again that they exist */
  record Deletion(String node, List<String> snapshots, List<String> kept) {}

  /** The part of the data that a scheduled check reads, so that each is read within a month. */
  static String part(Duration interval, long round) {
    if (interval.isZero()) {
      return "";
    }
    long checks = Math.max(1, READING_PERIOD.dividedBy(interval));
    long parts = Math.min(checks, Handling.PARTS_MAX);
    long step = checks / parts;
    return round % step != 0 ? "" : (round / step % parts + 1) + "/" + parts;
  }

  /** @param record with only the copies in the repository that was checked, newest first */
  static PrunePlan of(BackupRecord record, Survey survey, VolumeBackups.Series series) {
    var before = record.audit();
    var own = record.copies().stream().filter(copy -> copy.server().equals(series.owner()) && !copy.pinned()).toList();
    var lost = record.copies().stream().filter(copy -> switch (survey.of(copy)) {
      case INTACT -> false;
      case LOST -> true;
      case UNKNOWN -> before.lost().contains(copy.snapshot());
    }).toList();
    // Others are absent for good reasons: a restored catalog names some that were pruned later, other servers prune
    // theirs at any time, and those of named backups are deleted by hand.
    var expected = Stream.of(List.of(Moment.END), series.retained(), series.expired()).flatMap(List::stream)
        .flatMap(moment -> own.stream().filter(moment::includes).limit(1)).collect(Collectors.toSet());
    var news = lost.stream().filter(copy -> !before.lost().contains(copy.snapshot())
        && (expected.contains(copy) || !survey.problem(copy).isEmpty())).toList();
    var shown = !news.isEmpty() ? news : record.copies().stream().limit(1).filter(lost::contains).toList();
    var problem = shown.isEmpty() ? "" : describe(record.volume(), shown, survey.problem(shown.getFirst()));
    // A corrupt file is known to be gone only if every node that may have it has read again. Without its
    // repository, a node has read nothing.
    boolean isComplete = record.copies().stream().noneMatch(copy -> survey.of(copy) == Survey.Condition.UNKNOWN)
        && survey.verdicts().values().stream().noneMatch(each -> each.intact().isEmpty() && !each.problem().isEmpty());
    var reread = survey.verdicts().values().stream().map(Verdict::reread).filter(part -> !part.isEmpty()).findFirst()
        .orElse(isComplete ? "" : before.reread());
    boolean advances = !series.interval().isZero() && before.reread().isEmpty() && !survey.verdicts().isEmpty();
    return new PrunePlan(new Audit(ids(lost.stream()), problem, reread, before.round() + (advances ? 1 : 0)),
        news.isEmpty() ? new Delete(deletions(record.copies(), own, survey, series.retained())) : new Report(problem));
  }

  static String describe(String volume, List<Copy> lost, String cause) {
    var first = lost.getFirst();
    return "snapshot " + first.snapshot() + " of " + first.time()
        + (lost.size() > 1 ? " and " + (lost.size() - 1) + " more" : "") + " cannot be restored: "
        + (cause.isEmpty() ? "it is missing from " + first.base() + "/" + volume : cause);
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

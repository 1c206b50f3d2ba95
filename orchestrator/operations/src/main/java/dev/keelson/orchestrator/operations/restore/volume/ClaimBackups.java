package dev.keelson.orchestrator.operations.restore.volume;

import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.operations.volume.Catalog;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.volume.data.BackupCopy;
import dev.keelson.orchestrator.volume.data.BackupRecord;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Chooses among the backups of all claims that have had the same name. If the choice is ambiguous, a {@link UserError}
 * tells the user how to resolve it.
 *
 * @param volume the volume of the current claim; empty if there is none
 * @param records one record per volume, the current claim's first
 */
public record ClaimBackups(ObjectKey claim, String volume, List<BackupRecord> records) {
  /** Reads the claim's backups from the catalog. Throws if there are none. */
  public static ClaimBackups read(ApiClient client, ObjectKey claim) {
    var found = of(new Catalog(client).all(), claim,
        client.find(PersistentVolumeClaim.TYPE, claim).map(present -> present.spec().volumeName()).orElse(""));
    if (found.records.isEmpty()) {
      throw new UserError("there is no backup of the claim " + claim + ": check its name with \"keelson volumes\", or"
          + " include it in backups with --backup-volumes");
    }
    return found;
  }

  static ClaimBackups of(List<BackupRecord> catalog, ObjectKey claim, String volume) {
    return new ClaimBackups(claim, volume, catalog.stream()
        .filter(record -> (keyOf(record).equals(claim) || record.volume().equals(volume)) && !record.copies().isEmpty())
        .sorted(Comparator.comparing((BackupRecord record) -> record.volume().equals(volume))
            .thenComparingLong(record -> newestCopy(record).revision())
            .thenComparing(record -> time(newestCopy(record))).reversed()).toList());
  }

  public static ObjectKey keyOf(BackupRecord record) {
    return new ObjectKey(record.namespace(), record.claim());
  }

  public boolean isCurrent(BackupRecord record) {
    return record.volume().equals(volume);
  }

  /** The record of the wanted backup, without its newer ones. */
  public BackupRecord choose(BackupSelector wanted) {
    var matches = matches(wanted);
    if (matches.size() == 1) {
      return matches.getFirst();
    }
    var list = "\"keelson volumes backups " + claim + "\"";
    var choices = matches.stream().map(this::describeChoice).collect(Collectors.joining(", or "));
    throw new UserError(switch (wanted) {
      case BackupSelector.Newest _ -> "the claim " + claim
          + " was deleted and created again, so its newest backup may lack the"
          + " data that you want: give " + choices;
      case BackupSelector.Until(var time) -> matches.isEmpty()
          ? "all backups of " + claim + " are newer than " + time + ": choose a time from " + list
          : "the recorded times do not tell which backup of " + claim + " is the newest up to " + time + ": give "
              + choices;
      case BackupSelector.Snapshot(var id) -> (matches.isEmpty() ? "no snapshot" : "more than one snapshot") + " of "
          + claim + " begins with " + id + ": choose one from " + list;
    });
  }

  /** Returns a hint for each other claim of this name whose data is not in the chosen backup. */
  List<String> alternatives(String chosenVolume) {
    return notSuperseded().stream().filter(record -> !record.volume().equals(chosenVolume))
        .map(record -> claim + ": another claim of this name has backups too; \"keelson volumes restore " + claim
            + "\" takes " + describeChoice(record)).toList();
  }

  private List<BackupRecord> matches(BackupSelector wanted) {
    return switch (wanted) {
      case BackupSelector.Newest _ -> notSuperseded();
      case BackupSelector.Until(var time) -> until(time);
      case BackupSelector.Snapshot(var id) -> perBackup().filter(each -> newestCopy(each).snapshot().startsWith(id))
          .toList();
    };
  }

  /** Leaves out a deleted claim whose data was restored into a later one, and has been backed up there. */
  private List<BackupRecord> notSuperseded() {
    var left = records.stream().filter(record -> isCurrent(record)
        || records.stream().noneMatch(later -> later.predecessors().contains(record.volume()))).toList();
    return left.isEmpty() ? records : left;
  }

  /** Returns the newest backup up to a time; several if claims share that time, or if times and revisions disagree. */
  private List<BackupRecord> until(Instant limit) {
    var earlier = perBackup().filter(each -> !time(newestCopy(each)).isAfter(limit)).toList();
    var latest = earlier.stream().map(each -> time(newestCopy(each))).max(Comparator.naturalOrder()).orElse(limit);
    var matches = new LinkedHashSet<BackupRecord>();
    for (var record : records) {
      var own = earlier.stream().filter(each -> each.volume().equals(record.volume())).toList();
      own.stream().filter(each -> time(newestCopy(each)).equals(latest)).findFirst().ifPresent(byClock -> {
        matches.add(latest.equals(limit) ? byClock : own.getFirst());
        matches.add(byClock);
      });
    }
    // Only the store's revision orders the backups of different claims. Backups from 0.2.0 have no revision.
    long revision = matches.stream().mapToLong(each -> newestCopy(each).revision()).max().orElse(0);
    earlier.stream().filter(each -> !latest.equals(limit) && revision > 0 && newestCopy(each).revision() > revision)
        .max(Comparator.comparingLong(each -> newestCopy(each).revision())).ifPresent(matches::add);
    return List.copyOf(matches);
  }

  /** For each backup, its record without the newer ones. */
  private Stream<BackupRecord> perBackup() {
    return records.stream().flatMap(record -> IntStream.range(0, record.copies().size())
        .mapToObj(index -> record.withCopies(record.copies().subList(index, record.copies().size()))));
  }

  private String describeChoice(BackupRecord record) {
    var copy = newestCopy(record);
    boolean isOnly = until(time(copy)).equals(List.of(record));
    return (isOnly ? "--time=" + copy.time() : "--snapshot=" + copy.snapshot()) + " for the backup of "
        + (isOnly ? "" : copy.time() + " of ") + owner(record);
  }

  String owner(BackupRecord record) {
    return (isCurrent(record) ? "the current claim" : "a deleted claim") + " (volume " + record.volume()
        + Optional.ofNullable(newestCopy(record).usedBytes()).map(bytes -> ", " + PlacedCopy.formatSize(bytes))
        .orElse("") + ")";
  }

  private static BackupCopy newestCopy(BackupRecord record) {
    return record.copies().getFirst();
  }

  private static Instant time(BackupCopy copy) {
    return Instant.parse(copy.time());
  }
}

package dev.keelson.setup.volumes;

import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.volume.data.BackupRecord;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;

/** The backups of a claim. It has several records if it was deleted and created again. */
record ClaimBackups(ObjectKey claim, List<BackupRecord> records) {
  /** Throws a {@link UserError} if there are none. */
  static ClaimBackups of(List<BackupRecord> catalog, ObjectKey claim) {
    var records = catalog.stream().filter(record -> keyOf(record).equals(claim) && !record.copies().isEmpty()).toList();
    if (records.isEmpty()) {
      throw new UserError("there is no backup of the claim " + claim + ": check its name with \"keelson volumes\", or"
          + " include it in backups with --backup-volumes");
    }
    return new ClaimBackups(claim, records);
  }

  static ObjectKey keyOf(BackupRecord record) {
    return new ObjectKey(record.namespace(), record.claim());
  }

  /** The record with the newest backup up to that time, without its later ones. */
  BackupRecord until(Instant time) {
    return records.stream().map(each -> each.withCopies(
            each.copies().stream().filter(copy -> !Instant.parse(copy.time()).isAfter(time)).toList()))
        .filter(each -> !each.copies().isEmpty())
        .max(Comparator.comparing(each -> Instant.parse(each.copies().getFirst().time())))
        .orElseThrow(() -> new UserError("all backups of " + claim + " are newer than " + time + ": choose a time from"
            + " \"keelson volumes backups " + claim + "\""));
  }

  String text() {
    return Listing.table(List.of("TIME", "SNAPSHOT", "NODE", "REPOSITORY"), records.stream()
        .flatMap(record -> record.copies().stream()
            .map(copy -> List.of(copy.time(), copy.snapshot(), copy.node(), copy.base() + "/" + record.volume())))
        .sorted(Comparator.comparing((List<String> row) -> row.getFirst()).reversed()));
  }
}

package dev.keelson.orchestrator.operations.backup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.operations.backup.BackupState.VerifiedBackup;
import dev.keelson.serving.metrics.Family;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/** Reports the state of a server's backups, as metrics and for {@code keelson status}. Thread-safe. */
record BackupReport(Schedule schedule, InstantSource clock) {
  void addTo(ObjectNode report) {
    var backup = report.putObject("backup").put("intervalSeconds", schedule.interval().toSeconds())
        .put("overdue", schedule.isOverdue());
    schedule.lastGood().ifPresent(good -> backup.put("time", good.manifest().time()).put("ageSeconds", age(good))
        .put("revision", good.manifest().revision()).put("file", good.file()));
    schedule.volumesRepository().ifPresent(base -> backup.put("volumesRepository", base));
    schedule.failure().ifPresent(failure -> backup.put("error", failure.message()));
    schedule.rehearsed().ifPresent(last -> backup.put("rehearsalTime", last.time())
        .put("rehearsalAgeSeconds", age(Instant.parse(last.time()))));
  }

  List<Family> families() {
    return List.of(
        lastGoodGauge("keelson_backup_age_seconds", "Age of this server's last good backup.", this::age),
        lastGoodGauge("keelson_backup_last_success_timestamp_seconds", "Time of this server's last good backup.",
            good -> good.manifest().taken().getEpochSecond()),
        lastGoodGauge("keelson_backup_size_bytes", "Size of this server's last good backup.", VerifiedBackup::bytes),
        Family.gauge("keelson_backup_failing", "1 if the last backup or its upload failed, or a backup is overdue.",
            () -> schedule.failure().isPresent() || schedule.isOverdue() ? 1 : 0));
  }

  /** Returns a gauge that has no sample before the first backup. */
  private Family lastGoodGauge(String name, String help, ToLongFunction<VerifiedBackup> value) {
    return Family.labelled(name, Family.Kind.GAUGE, help, () -> schedule.lastGood()
        .map(good -> Map.of(Map.<String, String>of(), (double) value.applyAsLong(good))).orElse(Map.of()));
  }

  private long age(VerifiedBackup good) {
    return age(good.manifest().taken());
  }

  private long age(Instant time) {
    return Math.max(0, Duration.between(time, clock.instant()).toSeconds());
  }
}

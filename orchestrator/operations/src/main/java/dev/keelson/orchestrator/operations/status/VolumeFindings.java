package dev.keelson.orchestrator.operations.status;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumePhase;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import dev.keelson.orchestrator.volume.data.BackupRecord;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The local volumes, and the age of their backups. Backups are optional, so a volume without one is no problem. */
public final class VolumeFindings implements Topic {
  private static final int LINES_MAX = 5;

  /** Adds the volumes that have a claim, and the findings in all repositories. */
  public static void add(Report report, List<PersistentVolume> volumes, List<BackupRecord> catalog) {
    var times = new HashMap<String, Instant>();
    catalog.forEach(backups -> newest(backups).ifPresent(time -> times.put(backups.volume(), time)));
    var problems = new HashMap<String, String>();
    catalog.forEach(backups -> problems.put(backups.volume(), backups.audit().problem()));
    var live = new HashSet<String>();
    for (var volume : volumes) {
      var node = PersistentVolumes.localNode(volume);
      if (node.isPresent() && volume.status().phase() == PersistentVolumePhase.BOUND) {
        live.add(volume.name());
        var claim = volume.spec().claimRef();
        var entry = report.list("volumes").addObject().put("claim", claim.namespace() + "/" + claim.name())
            .put("node", node.get());
        var problem = requireNonNullElse(problems.remove(volume.name()), "");
        if (!problem.isEmpty()) {
          entry.put("backupError", problem);
          report.problem(Health.DEGRADED, "A backup of the claim " + claim.namespace() + "/" + claim.name()
              + " is lost: " + problem + ".");
        }
        var time = times.get(volume.name());
        if (time != null) {
          entry.put("lastBackup", time.toString())
              .put("ageSeconds", Math.max(0, Duration.between(time, report.now()).toSeconds()));
        }
      }
    }
    for (var backups : catalog) {
      if (!problems.getOrDefault(backups.volume(), "").isEmpty()) {
        // No later backup replaces it, so the cluster would stay degraded.
        report.list("volumeWarnings").add("A backup of the deleted claim " + backups.namespace() + "/"
            + backups.claim() + " is lost: " + backups.audit().problem() + ".");
      }
    }
    addUnchecked(report, catalog, live);
  }

  private static void addUnchecked(Report report, List<BackupRecord> catalog, Set<String> live) {
    var problems = new ArrayList<BackupRecord>();
    var warnings = new ArrayList<BackupRecord>();
    for (var each : catalog) {
      if (!each.audit().unchecked().isEmpty()) {
        (live.contains(each.volume()) && !each.audit().awaitsUpgrade() ? problems : warnings).add(each);
      }
    }
    unchecked(problems).ifPresent(text -> report.problem(Health.DEGRADED, text + remedy(problems.getFirst())));
    unchecked(warnings).ifPresent(text -> report.list("volumeWarnings").add(text));
  }

  /** With all flags, because the settings may no longer choose any volume. */
  private static String remedy(BackupRecord backups) {
    return backups.copies().stream().findFirst().map(copy -> " To check them again, run \"keelson backup save"
        + " --backup-volumes=namespace:" + backups.namespace() + " --backup-volumes-repository=" + copy.base() + "\".")
        .orElse("");
  }

  private static Optional<String> unchecked(List<BackupRecord> found) {
    return found.stream().findFirst().map(first -> "The backups of the claim " + first.namespace() + "/" + first.claim()
        + (found.size() > 1 ? " and " + (found.size() - 1) + " more" : "") + " were not checked, and old ones stay: "
        + first.audit().unchecked() + ".");
  }

  /** Of the snapshots that are not known to be lost. */
  public static Optional<Instant> newest(BackupRecord backups) {
    try {
      return backups.copies().stream().filter(copy -> !backups.audit().lost().contains(copy.snapshot())).findFirst()
          .map(copy -> Instant.parse(copy.time()));
    } catch (DateTimeException _) {
      return Optional.empty();
    }
  }

  @Override
  public void check(Report report, ServerView view) {
    // Members report a backup that lacks a chosen volume as failed, which BackupFindings shows.
  }

  @Override
  public String label() {
    return "Volumes";
  }

  /** Those without a backup come first, and then the oldest. */
  @Override
  public Optional<String> summary(JsonNode report) {
    if (report.has("volumesError")) {
      return Optional.of("unknown: " + report.path("volumesError").asText());
    }
    var volumes = report.path("volumes").valueStream()
        .sorted(Comparator.comparingLong((JsonNode volume) -> -volume.path("ageSeconds").asLong(Long.MAX_VALUE))
            .thenComparing(volume -> volume.path("claim").asText())).toList();
    int more = volumes.size() - LINES_MAX;
    var warnings = report.path("volumeWarnings").valueStream().limit(LINES_MAX).map(text -> "\n  " + text.asText())
        .collect(Collectors.joining());
    return volumes.isEmpty() && warnings.isEmpty() ? Optional.empty() : Optional.of(
        volumes.stream().filter(volume -> volume.has("ageSeconds")).count() + " of " + volumes.size() + " have a backup"
            + volumes.stream().limit(LINES_MAX).map(VolumeFindings::line).collect(Collectors.joining())
            + (more > 0 ? "\n  ... and " + more + " more; \"keelson volumes\" lists all" : "") + warnings);
  }

  private static String line(JsonNode volume) {
    return "\n  " + volume.path("claim").asText() + ": " + (volume.has("ageSeconds")
        ? "backed up " + BackupFindings.time(volume.path("ageSeconds").asLong()) + " ago" : "no backup");
  }
}

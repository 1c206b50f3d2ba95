package dev.keelson.orchestrator.operations.status;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumePhase;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import dev.keelson.orchestrator.volume.data.BackupRecord;
import dev.keelson.orchestrator.volume.data.Replicas;
import dev.keelson.orchestrator.volume.data.RepositoryHealth;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Reports the local volumes and the age of their backups. Backups are optional, so lacking one is no problem. */
public final class VolumeFindings implements StatusSection {
  private static final int LINES_MAX = 5;

  /**
   * The audit of one repository of a volume.
   *
   * @param isInUse whether the claim exists, and the repository has its newest snapshot or is used by a schedule. Other
   *     findings must not degrade the cluster, because no later backup would clear them.
   */
  private record Finding(BackupRecord backups, String base, RepositoryHealth audit, boolean hasClaim, boolean isInUse) {
    String claim() {
      return "the " + (hasClaim ? "" : "deleted ") + "claim " + backups.namespace() + "/" + backups.claim();
    }

    /** Returns a backup command with all flags, because the settings may no longer select any volume. */
    String command() {
      return "\"keelson backup save --backup-volumes=namespace:" + backups.namespace() + " --backup-volumes-repository="
          + base + "\"";
    }
  }

  /** Adds the volumes that have a claim, and the findings in all repositories. */
  public static void add(Report report, ServerView view, List<PersistentVolume> volumes, List<BackupRecord> catalog) {
    var times = new HashMap<String, Instant>();
    catalog.forEach(backups -> newest(backups).ifPresent(time -> times.put(backups.volume(), time)));
    var entries = new HashMap<String, ObjectNode>();
    for (var volume : volumes) {
      var node = PersistentVolumes.localNode(volume);
      if (node.isPresent() && volume.status().phase() == PersistentVolumePhase.BOUND) {
        var entry = report.list("volumes").addObject().put("claim", PersistentVolumes.claim(volume).toString())
            .put("node", node.get());
        entries.put(volume.name(), entry);
        Replicas.of(volume).ifPresent(replicas -> ReplicaFindings.add(report, entry, volume, replicas));
        var time = times.get(volume.name());
        if (time != null) {
          entry.put("lastBackup", time.toString())
              .put("ageSeconds", Math.max(0, Duration.between(time, report.now()).toSeconds()));
        }
      }
    }
    var findings = findings(view, catalog, entries.keySet());
    for (var each : findings.stream().filter(finding -> !finding.audit().problem().isEmpty()).toList()) {
      var text = "A backup of " + each.claim() + " is lost: " + each.audit().problem() + ".";
      if (each.isInUse()) {
        requireNonNull(entries.get(each.backups().volume())).put("backupError", each.audit().problem());
        report.problem(Health.DEGRADED, "VolumeBackupLost", List.of(),
            text + " To replace it, run " + each.command() + ".");
      } else {
        report.list("volumeWarnings").add(text);
      }
    }
    addUnchecked(report, findings);
  }

  private static List<Finding> findings(ServerView view, List<BackupRecord> catalog, Set<String> live) {
    var scheduled = view.members().stream()
        .map(member -> member.report().path("backup").path("volumesRepository").asText()).toList();
    var findings = new ArrayList<Finding>();
    for (var backups : catalog) {
      boolean hasClaim = live.contains(backups.volume());
      backups.audits().forEach((base, audit) -> findings.add(new Finding(backups, base, audit, hasClaim,
          hasClaim && (scheduled.contains(base) || backups.copies().getFirst().base().equals(base)))));
    }
    return findings;
  }

  private static void addUnchecked(Report report, List<Finding> findings) {
    var problems = new ArrayList<Finding>();
    var warnings = new ArrayList<Finding>();
    for (var each : findings) {
      if (!each.audit().unchecked().isEmpty()) {
        (each.isInUse() && !each.audit().awaitsUpgrade() ? problems : warnings).add(each);
      }
    }
    unchecked(problems).ifPresent(text -> report.problem(Health.DEGRADED, "VolumeBackupUnchecked", List.of(),
        text + " To check them again, run " + problems.getFirst().command() + "."));
    unchecked(warnings).ifPresent(text -> report.list("volumeWarnings").add(text));
  }

  private static Optional<String> unchecked(List<Finding> found) {
    return found.stream().findFirst().map(first -> "The backups of " + first.claim() + " in " + first.base()
        + (found.size() > 1 ? " and " + (found.size() - 1) + " more" : "") + " were not checked, and old ones stay: "
        + first.audit().unchecked() + ".");
  }

  /** Returns the time of the newest snapshot that is not known to be lost. */
  public static Optional<Instant> newest(BackupRecord backups) {
    try {
      return backups.copies().stream().filter(copy -> !backups.isLost(copy)).findFirst()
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

  /** Lists volumes without a backup first, then those with the oldest backups. */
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
        ? "backed up " + BackupFindings.formatDuration(volume.path("ageSeconds").asLong()) + " ago" : "no backup")
        + volume.path("copies").valueStream()
            .map(copy -> ", " + copy.path("node").asText() + " " + copy.path("state").asText())
            .collect(Collectors.joining());
  }
}

package dev.keelson.orchestrator.operations.backup.volume;

import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.join.RestoreNotice;
import dev.keelson.orchestrator.operations.backup.volume.VolumeBackups.CheckResult;
import dev.keelson.orchestrator.operations.backup.volume.VolumeBackups.CheckedVolume;
import dev.keelson.orchestrator.operations.volume.Agents;
import dev.keelson.orchestrator.operations.volume.Catalog;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.volume.data.BackupCopy;
import dev.keelson.orchestrator.volume.data.BackupRecord;
import dev.keelson.orchestrator.volume.data.Job;
import dev.keelson.orchestrator.volume.data.Repository;
import dev.keelson.orchestrator.volume.data.RepositoryOptions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Consumer;

/** Asks the agents to check each repository, and writes their findings into the catalog. */
public record Checker(RestClient client, VolumeSettings settings, VolumeBackups.Series series,
    Consumer<String> progress) {
  /** Why a node has given no verdict. */
  private record CheckFailure(String cause, boolean isOutdated) {}

  /** See {@link VolumeBackups#check}. */
  public CheckResult run() throws InterruptedException {
    var holders = SnapshotNodes.maintaining(client, settings.base());
    var due = new Catalog(client).all().stream()
        .map(whole -> whole.withCopies(whole.copies().stream().filter(this::isInRepository).toList()))
        .filter(record -> !record.copies().isEmpty() && !holders.busy().contains(record.volume())).toList();
    Repository repository;
    try {
      repository = settings.s3().repository(settings.base());
    } catch (IOException | UserError failed) {
      for (var record : due) {
        markUnchecked(record, failed);
      }
      return CheckResult.NOTHING;
    }
    long restore = new RestoreNotice(client).revision();
    var losses = new ArrayList<String>();
    var withoutLoss = new ArrayList<CheckedVolume>();
    for (var record : due) {
      try {
        var gaps = new ArrayList<CheckFailure>();
        var survey = survey(record, holders, repository, gaps);
        var plan = AuditPlan.of(record, survey, series, restore);
        if (plan.isNews()) {
          losses.add(Pruner.claim(record) + ": " + plan.audit().problem());
          progress.accept(losses.getLast());
        } else {
          withoutLoss.add(new CheckedVolume(record, survey));
        }
        var gap = gaps.stream().min(Comparator.comparing(CheckFailure::isOutdated)).orElse(new CheckFailure("", false));
        // Another server or a command may have added a finding meanwhile.
        new Catalog(client)
            .updateAudit(record.volume(), settings.base(), now -> now.equals(record.audit(settings.base()))
            ? plan.audit().notChecked(gap.cause(), gap.isOutdated()) : now);
      } catch (UserError | Refusal | Unreachable failed) {
        markUnchecked(record, failed);
      }
    }
    return new CheckResult(losses.stream().findFirst().map(
        first -> first + (losses.size() > 1 ? " (" + (losses.size() - 1) + " more claims have losses)" : "")),
        withoutLoss);
  }

  private boolean isInRepository(BackupCopy copy) {
    return copy.base().equals(settings.base());
  }

  private SnapshotChecks survey(BackupRecord record, SnapshotNodes holders, Repository repository,
      List<CheckFailure> gaps) throws InterruptedException {
    var survey = new SnapshotChecks(new HashMap<>(), new LinkedHashMap<>());
    record.copies().forEach(copy -> survey.holders().put(copy.snapshot(), holders.of(record.volume(), copy)));
    var audit = record.audit(settings.base());
    var read = audit.reread().isEmpty() ? AuditPlan.part(series.interval(), audit.round()) : audit.reread();
    var queried = new HashSet<String>();
    for (var copy : record.copies()) {
      var node = holders.of(record.volume(), copy);
      if (survey.of(copy) == SnapshotChecks.Condition.UNKNOWN && holders.isUp(node) && queried.add(node)) {
        var item = Jobs.item(client, record.volume(), record.copies().stream().map(BackupCopy::snapshot).toList(),
            new RepositoryOptions(List.of(), "", read, true));
        try {
          survey.verdicts().put(node,
              holders.runCheck(node, Jobs.create(Job.Kind.CHECK, List.of(item), repository), settings.timeout(),
                  _ -> { }));
        } catch (IOException failed) {
          var cause = Jobs.cause(failed);
          gaps.add(!holders.onServer() && new Agents(client).lacksChecks(node)
              ? new CheckFailure("upgrade the agent of node " + node, true) : new CheckFailure(cause, false));
          report(record, gaps.getLast().cause());
        }
      }
    }
    return survey;
  }

  private void markUnchecked(BackupRecord record, Exception failed) throws InterruptedException {
    var cause = Agents.printable(Jobs.cause(failed));
    report(record, cause);
    new Catalog(client).updateAudit(record.volume(), settings.base(), audit -> audit.notChecked(cause, false));
  }

  private void report(BackupRecord record, String cause) {
    progress.accept("Failed to check the snapshots of " + Pruner.claim(record) + "; the next backup retries: " + cause);
  }
}

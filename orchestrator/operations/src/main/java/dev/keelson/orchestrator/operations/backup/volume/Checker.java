package dev.keelson.orchestrator.operations.backup.volume;

import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.join.RestoreNotice;
import dev.keelson.orchestrator.operations.backup.volume.VolumeBackups.Checked;
import dev.keelson.orchestrator.operations.backup.volume.VolumeBackups.Surveyed;
import dev.keelson.orchestrator.operations.volume.Agents;
import dev.keelson.orchestrator.operations.volume.Catalog;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.volume.data.BackupRecord;
import dev.keelson.orchestrator.volume.data.Copy;
import dev.keelson.orchestrator.volume.data.Handling;
import dev.keelson.orchestrator.volume.data.Job;
import dev.keelson.orchestrator.volume.data.Repository;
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
  private record Gap(String cause, boolean isOutdated) {}

  /** See {@link VolumeBackups#check}. */
  public Checked run() throws InterruptedException {
    var holders = Holders.list(client);
    var due = new Catalog(client).all().stream()
        .map(whole -> whole.withCopies(whole.copies().stream().filter(this::isHere).toList()))
        .filter(record -> !record.copies().isEmpty() && !holders.busy().contains(record.volume())).toList();
    Repository repository;
    try {
      repository = settings.s3().repository(settings.base());
    } catch (IOException | UserError failed) {
      for (var record : due) {
        postpone(record, failed);
      }
      return Checked.NOTHING;
    }
    long restore = new RestoreNotice(client).revision();
    var losses = new ArrayList<String>();
    var sound = new ArrayList<Surveyed>();
    for (var record : due) {
      try {
        var gaps = new ArrayList<Gap>();
        var survey = survey(record, holders, repository, gaps);
        var plan = AuditPlan.of(record, survey, series, restore);
        if (plan.isNews()) {
          losses.add(Pruner.claim(record) + ": " + plan.audit().problem());
          progress.accept(losses.getLast());
        } else {
          sound.add(new Surveyed(record, survey));
        }
        var gap = gaps.stream().min(Comparator.comparing(Gap::isOutdated)).orElse(new Gap("", false));
        // Another server or a command may have added a finding meanwhile.
        new Catalog(client).audit(record.volume(), settings.base(), now -> now.equals(record.audit(settings.base()))
            ? plan.audit().notChecked(gap.cause(), gap.isOutdated()) : now);
      } catch (UserError | Refusal | Unreachable failed) {
        postpone(record, failed);
      }
    }
    return new Checked(losses.stream().findFirst().map(
        first -> first + (losses.size() > 1 ? " (" + (losses.size() - 1) + " more claims have losses)" : "")), sound);
  }

  private boolean isHere(Copy copy) {
    return copy.base().equals(settings.base());
  }

  private Survey survey(BackupRecord record, Holders holders, Repository repository, List<Gap> gaps)
      throws InterruptedException {
    var survey = new Survey(new HashMap<>(), new LinkedHashMap<>());
    record.copies().forEach(copy -> survey.holders().put(copy.snapshot(), holders.of(record.volume(), copy)));
    var audit = record.audit(settings.base());
    var read = audit.reread().isEmpty() ? AuditPlan.part(series.interval(), audit.round()) : audit.reread();
    var asked = new HashSet<String>();
    for (var copy : record.copies()) {
      var node = holders.of(record.volume(), copy);
      if (survey.of(copy) == Survey.Condition.UNKNOWN && holders.isUp(node) && asked.add(node)) {
        var item = Jobs.item(client, record.volume(), record.copies().stream().map(Copy::snapshot).toList(),
            new Handling(List.of(), "", read, true));
        try {
          survey.verdicts().put(node,
              holders.ask(node, Jobs.create(Job.Kind.CHECK, List.of(item), repository), settings.timeout(), _ -> { }));
        } catch (IOException failed) {
          var cause = Jobs.cause(failed);
          gaps.add(new Agents(client).lacksChecks(node) ? new Gap("upgrade the agent of node " + node, true)
              : new Gap(cause, false));
          report(record, gaps.getLast().cause());
        }
      }
    }
    return survey;
  }

  private void postpone(BackupRecord record, Exception failed) throws InterruptedException {
    var cause = Agents.printable(Jobs.cause(failed));
    report(record, cause);
    new Catalog(client).audit(record.volume(), settings.base(), audit -> audit.notChecked(cause, false));
  }

  private void report(BackupRecord record, String cause) {
    progress.accept("Failed to check the snapshots of " + Pruner.claim(record) + "; the next backup retries: " + cause);
  }
}

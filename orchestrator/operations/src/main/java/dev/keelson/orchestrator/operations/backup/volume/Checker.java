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
import dev.keelson.orchestrator.volume.data.Audit;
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
import java.util.stream.Stream;

/** Has the agents check each repository, and writes what they find into the catalog. */
public record Checker(RestClient client, VolumeSettings settings, VolumeBackups.Series series,
    Consumer<String> progress) {
  /** Why a node has given no verdict. */
  private record Gap(String cause, boolean isOutdated) {}

  /** See {@link VolumeBackups#check}. */
  public Checked run() throws InterruptedException {
    var holders = Holders.list(client);
    var all = new Catalog(client).all();
    forgetGapsElsewhere(all);
    var due = all.stream()
        .filter(whole -> whole.copies().stream().anyMatch(this::isHere) && !holders.busy().contains(whole.volume()))
        .toList();
    Repository repository;
    try {
      repository = settings.s3().repository(settings.base());
    } catch (IOException | UserError failed) {
      for (var whole : due) {
        postpone(whole, failed);
      }
      return Checked.NOTHING;
    }
    long restore = new RestoreNotice(client).revision();
    var losses = new ArrayList<String>();
    var sound = new ArrayList<Surveyed>();
    for (var whole : due) {
      var record = whole.withCopies(whole.copies().stream().filter(this::isHere).toList());
      try {
        var gaps = new ArrayList<Gap>();
        var survey = survey(record, round(whole), holders, repository, gaps);
        var plan = AuditPlan.of(record, survey, series, restore);
        if (plan.isNews()) {
          losses.add(Pruner.claim(record) + ": " + plan.audit().problem());
          progress.accept(losses.getLast());
        } else {
          sound.add(new Surveyed(record, survey));
        }
        // Another server may have added a finding meanwhile, or have its own repository.
        new Catalog(client)
            .audit(record.volume(), now -> now.equals(record.audit()) ? merge(whole, plan.audit(), gaps) : now);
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

  /** Perhaps nobody checks such a repository any more. A server that does records the gap again. */
  private void forgetGapsElsewhere(List<BackupRecord> all) {
    for (var whole : all) {
      if (!series.interval().isZero() && !whole.audit().unchecked().isEmpty()
          && whole.copies().stream().noneMatch(this::isHere)) {
        new Catalog(client).audit(whole.volume(), audit -> audit.notChecked("", false));
      }
    }
  }

  /** Every server advances the catalog's round, so with a repository of its own each would skip parts of it. */
  private long round(BackupRecord whole) {
    return whole.copies().stream().allMatch(this::isHere) ? whole.audit().round() : series.round();
  }

  /** Keeps what is known about the snapshots in other places. */
  private Audit merge(BackupRecord whole, Audit here, List<Gap> gaps) {
    var elsewhere = whole.copies().stream().filter(copy -> !isHere(copy)).map(Copy::snapshot)
        .filter(whole.audit().lost()::contains);
    var gap = gaps.stream().min(Comparator.comparing(Gap::isOutdated)).orElse(new Gap("", false));
    return new Audit(Stream.concat(here.lost().stream(), elsewhere).toList(), here.problem(), here.reread(),
        here.round(), gap.cause(), gap.isOutdated());
  }

  private Survey survey(BackupRecord record, long round, Holders holders, Repository repository, List<Gap> gaps)
      throws InterruptedException {
    var survey = new Survey(new HashMap<>(), new LinkedHashMap<>());
    record.copies().forEach(copy -> survey.holders().put(copy.snapshot(), holders.of(record.volume(), copy)));
    var audit = record.audit();
    var read = audit.reread().isEmpty() ? AuditPlan.part(series.interval(), round) : audit.reread();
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
    new Catalog(client).audit(record.volume(), audit -> audit.notChecked(cause, false));
  }

  private void report(BackupRecord record, String cause) {
    progress.accept("Failed to check the snapshots of " + Pruner.claim(record) + "; the next backup retries: " + cause);
  }
}

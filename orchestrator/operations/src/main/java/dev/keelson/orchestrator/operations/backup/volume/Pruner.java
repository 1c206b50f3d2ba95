package dev.keelson.orchestrator.operations.backup.volume;

import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.operations.volume.Agents;
import dev.keelson.orchestrator.operations.volume.Catalog;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.volume.data.Audit;
import dev.keelson.orchestrator.volume.data.BackupRecord;
import dev.keelson.orchestrator.volume.data.Copy;
import dev.keelson.orchestrator.volume.data.Handling;
import dev.keelson.orchestrator.volume.data.Item;
import dev.keelson.orchestrator.volume.data.Job;
import dev.keelson.orchestrator.volume.data.Repository;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Has the agents check each repository, and carries out the {@link PrunePlan}. */
public record Pruner(RestClient client, VolumeSettings settings, VolumeBackups.Series series,
    Consumer<String> progress) {
  /** See {@link VolumeBackups#prune}. */
  public VolumeBackups.Pruned run() throws IOException, InterruptedException {
    var holders = Holders.list(client);
    var repository = settings.s3().repository(settings.base());
    var catalog = new Catalog(client);
    var losses = new ArrayList<String>();
    int deleted = 0;
    for (var whole : catalog.all()) {
      var record = whole.withCopies(whole.copies().stream().filter(this::isHere).toList());
      if (record.copies().isEmpty() || holders.busy().contains(record.volume())) {
        continue;
      }
      try {
        var plan = PrunePlan.of(record, survey(record, holders, repository), series);
        switch (plan.action()) {
          case PrunePlan.Report(var loss) -> {
            losses.add(claim(record) + ": " + loss);
            progress.accept(losses.getLast());
          }
          case PrunePlan.Delete(var deletions) -> deleted += delete(record, deletions, repository);
        }
        // Another server may have added a finding meanwhile, or have its own repository.
        catalog.audit(record.volume(), now -> now.equals(record.audit()) ? merge(whole, plan.audit()) : now);
      } catch (UserError | Refusal | Unreachable failed) {
        postpone("check the snapshots", record, failed);
      }
    }
    return new VolumeBackups.Pruned(deleted, losses.stream().findFirst()
        .map(first -> first + (losses.size() > 1 ? " (" + (losses.size() - 1) + " more claims have losses)" : "")));
  }

  private boolean isHere(Copy copy) {
    return copy.base().equals(settings.base());
  }

  /** Keeps what is known about the snapshots in other places. */
  private Audit merge(BackupRecord whole, Audit here) {
    var elsewhere = whole.copies().stream().filter(copy -> !isHere(copy)).map(Copy::snapshot)
        .filter(whole.audit().lost()::contains);
    return new Audit(Stream.concat(here.lost().stream(), elsewhere).toList(), here.problem(), here.reread(),
        here.round());
  }

  private Survey survey(BackupRecord record, Holders holders, Repository repository) throws InterruptedException {
    var survey = new Survey(new HashMap<>(), new LinkedHashMap<>());
    record.copies().forEach(copy -> survey.holders().put(copy.snapshot(), holders.of(record.volume(), copy)));
    var audit = record.audit();
    var read = audit.reread().isEmpty() ? PrunePlan.part(series.interval(), audit.round()) : audit.reread();
    var asked = new HashSet<String>();
    for (var copy : record.copies()) {
      var node = holders.of(record.volume(), copy);
      if (survey.of(copy) == Survey.Condition.UNKNOWN && holders.isUp(node) && asked.add(node)) {
        var job = job(Job.Kind.CHECK, record, record.copies().stream().map(Copy::snapshot).toList(),
            new Handling(List.of(), "", read, true), repository);
        try {
          survey.verdicts().put(node, holders.ask(node, job, settings.timeout(), _ -> { }));
        } catch (IOException failed) {
          postpone("check the snapshots", record, failed);
        }
      }
    }
    return survey;
  }

  /** The catalog comes last, so that an interrupted deletion is repeated. */
  private int delete(BackupRecord record, List<PrunePlan.Deletion> deletions, Repository repository)
      throws InterruptedException {
    int deleted = 0;
    for (var deletion : deletions) {
      var job = job(Job.Kind.FORGET, record, deletion.snapshots(), new Handling(deletion.kept(), "", "", false),
          repository);
      try {
        var results = new Agents(client).run(deletion.node(), job, settings.timeout(),
            line -> progress.accept(claim(record) + ": " + line)).results();
        Optional.ofNullable(results.get("warning")).ifPresent(text -> progress.accept("Warning: " + text));
        new Catalog(client).remove(record.volume(), Set.copyOf(deletion.snapshots()));
        deletion.snapshots().forEach(id -> progress.accept("Deleted snapshot " + id + " of " + claim(record)));
        deleted += deletion.snapshots().size();
      } catch (IOException failed) {
        postpone("delete old snapshots", record, failed);
      }
    }
    return deleted;
  }

  private Job job(Job.Kind kind, BackupRecord record, List<String> snapshots, Handling handling,
      Repository repository) {
    var volume = record.volume();
    var item = new Item(volume, 0, false, volume, new Catalog(client).password(volume), snapshots, handling);
    return Jobs.create(kind, List.of(item), repository);
  }

  private void postpone(String task, BackupRecord record, Exception failed) throws InterruptedException {
    progress.accept("Failed to " + task + " of " + claim(record) + "; the next backup retries: " + Jobs.cause(failed));
  }

  static ObjectKey claim(BackupRecord record) {
    return new ObjectKey(record.namespace(), record.claim());
  }
}

package dev.keelson.orchestrator.operations.backup.volume;

import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.operations.volume.Catalog;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.volume.data.BackupRecord;
import dev.keelson.orchestrator.volume.data.Job;
import dev.keelson.orchestrator.volume.data.Repository;
import dev.keelson.orchestrator.volume.data.RepositoryOptions;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Carries out the {@link PrunePlan} of each volume that was checked. */
public record Pruner(RestClient client, VolumeSettings settings, VolumeBackups.Series series,
    Consumer<String> progress) {
  /** See {@link VolumeBackups#prune}. */
  public int run(VolumeBackups.CheckResult checked) throws IOException, InterruptedException {
    var holders = SnapshotNodes.maintaining(client, settings.base());
    var repository = settings.s3().repository(settings.base());
    int deleted = 0;
    for (var each : checked.sound()) {
      if (!holders.busy().contains(each.record().volume())) {
        for (var deletion : PrunePlan.of(each.record(), each.survey(), series).deletions()) {
          deleted += delete(holders, each.record(), deletion, repository);
        }
      }
    }
    return deleted;
  }

  /** Updates the catalog last, so that an interrupted deletion is repeated. */
  private int delete(SnapshotNodes holders, BackupRecord record, PrunePlan.Deletion deletion, Repository repository)
      throws InterruptedException {
    try {
      var item = Jobs.item(client, record.volume(), deletion.snapshots(),
          new RepositoryOptions(deletion.kept(), "", "", false));
      var results = holders.run(deletion.node(), Jobs.create(Job.Kind.FORGET, List.of(item), repository),
          settings.timeout(), line -> progress.accept(claim(record) + ": " + line));
      Optional.ofNullable(results.get("warning")).ifPresent(text -> progress.accept("Warning: " + text));
      new Catalog(client).remove(record.volume(), Set.copyOf(deletion.snapshots()));
      deletion.snapshots().forEach(id -> progress.accept("Deleted snapshot " + id + " of " + claim(record)));
      return deletion.snapshots().size();
    } catch (IOException | UserError | Refusal | Unreachable failed) {
      progress.accept("Failed to delete old snapshots of " + claim(record) + "; the next backup retries: "
          + Jobs.cause(failed));
      return 0;
    }
  }

  static ObjectKey claim(BackupRecord record) {
    return new ObjectKey(record.namespace(), record.claim());
  }
}

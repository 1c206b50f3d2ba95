package dev.keelson.orchestrator.operations.backup.volume;

import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.operations.volume.Agents;
import dev.keelson.orchestrator.operations.volume.Catalog;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import dev.keelson.orchestrator.volume.data.BackupRecord;
import dev.keelson.orchestrator.volume.data.Copy;
import dev.keelson.orchestrator.volume.data.Item;
import dev.keelson.orchestrator.volume.data.Job;
import dev.keelson.orchestrator.volume.data.Repository;
import dev.keelson.orchestrator.volume.data.Transfer;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Applies the retention of the store's backups to the snapshots of volumes. */
record Pruner(RestClient client, VolumeSettings settings, String owner, Consumer<String> progress) {
  /** The owner's copies, except the newest, and the newest before each retained backup of the store. */
  static List<Copy> expired(List<Copy> newestFirst, String owner, List<Instant> retained) {
    var own = newestFirst.stream().filter(copy -> copy.server().equals(owner) && !copy.pinned()).toList();
    var needed = Stream.concat(Stream.of(Instant.MAX), retained.stream())
        .flatMap(time -> own.stream().filter(copy -> !Instant.parse(copy.time()).isAfter(time)).limit(1))
        .collect(Collectors.toSet());
    return own.stream().filter(copy -> !needed.contains(copy)).toList();
  }

  /** See {@link VolumeBackups#prune}. */
  int run(List<Instant> retained) throws IOException, InterruptedException {
    var ready = client.list(Node.TYPE, Selection.ALL, node -> node.editStatus().removeImages()).stream()
        .collect(Collectors.toMap(Node::name, node -> Agents.isUp(node)));
    var homes = new HashMap<String, String>();
    var busy = new HashSet<String>();
    for (var volume : client.list(PersistentVolume.TYPE, Selection.ALL)) {
      PersistentVolumes.localNode(volume).ifPresent(node -> homes.put(volume.name(), node));
      Transfer.running(volume)
          .ifPresent(transfer -> busy.addAll(List.of(volume.name(), transfer.origin())));
    }
    var repository = settings.s3().repository(settings.base());
    int deleted = 0;
    for (var record : new Catalog(client).all()) {
      var byNode = expired(record.copies(), owner, retained).stream()
          .filter(copy -> copy.base().equals(settings.base())).collect(Collectors.groupingBy(
              copy -> ready.containsKey(copy.node()) ? copy.node() : homes.getOrDefault(record.volume(), "")));
      for (var entry : byNode.entrySet()) {
        if (ready.getOrDefault(entry.getKey(), false) && !busy.contains(record.volume())) {
          deleted += forget(record, entry.getValue().stream().map(Copy::snapshot).toList(), entry.getKey(), repository);
        }
      }
    }
    return deleted;
  }

  /** The catalog comes last, so that an interrupted deletion is repeated. */
  private int forget(BackupRecord record, List<String> snapshots, String node, Repository repository)
      throws InterruptedException {
    var claim = new ObjectKey(record.namespace(), record.claim());
    var catalog = new Catalog(client);
    try {
      var item = new Item(record.volume(), 0, false, record.volume(), catalog.password(record.volume()), snapshots);
      var _ = new Agents(client).run(node, Jobs.create(Job.Kind.FORGET, List.of(item), repository),
          line -> progress.accept(claim + ": " + line));
      catalog.remove(record.volume(), Set.copyOf(snapshots));
      snapshots.forEach(snapshot -> progress.accept("Deleted snapshot " + snapshot + " of " + claim));
      return snapshots.size();
    } catch (IOException | UserError | Refusal | Unreachable failed) {
      progress.accept(
          "Failed to delete old snapshots of " + claim + "; the next backup retries: " + Jobs.cause(failed));
      return 0;
    }
  }
}

package dev.keelson.orchestrator.operations.restore.volume;

import dev.keelson.base.Causes;
import dev.keelson.base.UserError;
import dev.keelson.base.worker.Wait;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.join.RestoreNotice;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.operations.backup.file.Manifest;
import dev.keelson.orchestrator.operations.backup.volume.LocalClaim;
import dev.keelson.orchestrator.operations.volume.Agents;
import dev.keelson.orchestrator.operations.volume.Catalog;
import dev.keelson.orchestrator.operations.volume.Destination;
import dev.keelson.orchestrator.operations.volume.RestoreHistory;
import dev.keelson.orchestrator.operations.volume.VolumeMover;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.volume.data.BackupRecord;
import dev.keelson.orchestrator.volume.data.LocalStorage;
import dev.keelson.orchestrator.volume.data.NodeCopy;
import dev.keelson.orchestrator.volume.data.Transfer;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Restores the claims whose data is on no running node. Surviving data is newer than its backup, and is kept. Only the
 * command's thread uses an instance.
 */
public final class MissingVolumes {
  private static final Duration NODE_TIMEOUT = Duration.ofSeconds(60);
  private static final Duration POLL = Duration.ofSeconds(1);

  private final ClaimRestorer restorer;
  private final RestClient client;
  private final Consumer<String> out;
  private final InstantSource clock;
  private final Optional<Manifest> restored;
  private final List<LocalClaim> started = new ArrayList<>();
  private final List<List<LocalClaim>> groups = new ArrayList<>();
  private final List<String> failures = new ArrayList<>();
  private List<String> shownNodes = List.of();

  public MissingVolumes(ClaimRestorer restorer, InstantSource clock) {
    this(restorer, clock, Optional.empty());
  }

  /** {@code restored} is the backup of the store, if the caller has just restored it. */
  public MissingVolumes(ClaimRestorer restorer, InstantSource clock, Optional<Manifest> restored) {
    this.restored = restored;
    this.restorer = restorer;
    this.client = restorer.client();
    this.out = restorer.out();
    this.clock = clock;
  }

  /** Runs the restores concurrently, because pods may be slow to stop. Throws if any claim is left in doubt. */
  public void restore() throws InterruptedException {
    var reports = awaitNodes(LocalClaim.list(client));
    var catalog = new Catalog(client).all();
    var claims = LocalClaim.list(client);
    if (claims.isEmpty()) {
      out.accept("There are no local volumes to restore.");
    }
    groups.addAll(LocalClaim.groups(client, claims)); // now, because a restore deletes the pods that connect them
    var busy = claims.stream().filter(claim -> isInTransfer(claim, reports)).map(LocalClaim::key).toList();
    for (var claim : claims.stream().filter(each -> !busy.contains(each.key())).toList()) {
      // A node may have come back during the restores before.
      restoreIfMissing(claim, catalog, reports.has(claim) || started.isEmpty() ? reports
          : NodeInventories.read(client));
    }
    for (var key : busy) {
      restoreAfterTransfer(key, catalog);
    }
    for (var each : started) {
      try {
        new VolumeMover(client, out).follow(each.volume().name());
      } catch (IOException | UserError | Refusal failed) {
        fail(each, Causes.of(failed));
      }
    }
    reportOrphans(reports);
    if (!failures.isEmpty()) {
      throw new UserError("failed to restore " + failures.getFirst()
          + (failures.size() > 1 ? " (and " + (failures.size() - 1) + " more)" : "")
          + "; then run \"keelson volumes restore --missing\"");
    }
  }

  /** Waits for nodes that may be reconnecting. */
  private NodeInventories awaitNodes(List<LocalClaim> claims) throws InterruptedException {
    var end = clock.instant().plus(NODE_TIMEOUT);
    return Wait.forever().every(POLL).untilPresent(() -> pollNodes(claims, end)).orElseThrow();
  }

  private Optional<NodeInventories> pollNodes(List<LocalClaim> claims, Instant end) {
    var reports = NodeInventories.read(client);
    var awaited = !clock.instant().isBefore(end) || claims.isEmpty() ? List.<String>of() : awaited(claims, reports);
    if (awaited.isEmpty()) {
      return Optional.of(reports);
    }
    if (!awaited.equals(shownNodes)) {
      out.accept("Waiting up to a minute for nodes that may have or take volumes: " + String.join(", ", awaited));
      shownNodes = awaited;
    }
    return Optional.empty();
  }

  /** Lists the nodes to wait for. A new one is Ready before it has its serving certificate and reports free space. */
  private List<String> awaited(List<LocalClaim> claims, NodeInventories reports) {
    var nodes = client.list(Node.TYPE, Selection.ALL, node -> node.editStatus().removeImages());
    if (claims.stream().allMatch(reports::has)) {
      return nodes.stream().filter(RestoreNotice::isUnclaimed).map(Node::name).toList();
    }
    var starting = nodes.stream().filter(node -> Agents.isUp(node) && !reports.outdated().contains(node.name())
        && (!Agents.isVerifiable(node) || node.annotation(LocalStorage.FREE_SPACE).isEmpty())).map(Node::name);
    // A node that has joined after the backup registers again.
    var holders = claims.stream().flatMap(claim -> new OtherCopies(claim, reports).lastHolder().stream());
    return Stream.of(reports.unresponsive().stream(), holders, starting).flatMap(names -> names).distinct().toList();
  }

  /** During a transfer, a node can seem to lack its data. A committed one to a lost node never ends, so is ignored. */
  private static boolean isInTransfer(LocalClaim claim, NodeInventories reports) {
    return claim.runningTransfer().filter(transfer -> transfer.phase() != Transfer.Phase.COMMITTED
        || reports.inventories().containsKey(claim.node())).isPresent();
  }

  private void restoreAfterTransfer(ObjectKey key, List<BackupRecord> catalog) throws InterruptedException {
    try {
      new VolumeMover(client, out).follow(client.get(PersistentVolumeClaim.TYPE, key).spec().volumeName());
    } catch (IOException | UserError | Refusal failed) {
      out.accept(key + ": " + Causes.of(failed));
    }
    for (var claim : LocalClaim.list(client).stream().filter(each -> each.key().equals(key)).toList()) {
      restoreIfMissing(claim, catalog, NodeInventories.read(client));
    }
  }

  private void restoreIfMissing(LocalClaim claim, List<BackupRecord> catalog, NodeInventories reports)
      throws InterruptedException {
    var backups = ClaimBackups.of(catalog, claim.key(), claim.volume().name());
    var own = backups.records().stream().filter(backups::isCurrent).findFirst();
    var others = new OtherCopies(claim, reports);
    var newerDataWarning = others.newerDataWarning();
    if (newerDataWarning.isPresent() && !restorer.allowsOlder()) {
      fail(claim, newerDataWarning.get() + "; to do without it, add --allow-older");
      return;
    }
    newerDataWarning.ifPresent(text -> out.accept(claim.key() + ": " + text));
    var queryFailure =
        others.queryFailure().filter(_ -> !restorer.allowsOlder() || reports.failures().containsKey(claim.node()));
    var predecessors = RestoreHistory.of(claim.volume()).predecessors(claim.volume().name());
    if (reports.has(claim)) {
      out.accept("Kept the data of " + claim.key() + " on " + claim.node() + (own.isEmpty() ? ""
          : "; to go back to its backup, run \"keelson volumes restore " + claim.key() + "\""));
    } else if (!own.map(BackupRecord::predecessors).orElse(List.of()).containsAll(predecessors)
        && backups.records().stream().anyMatch(record -> predecessors.contains(record.volume()))) {
      fail(claim, "its data came from the backup of a deleted claim, and has not been backed up since; choose a backup"
          + " with \"keelson volumes restore " + claim.key() + "\"");
    } else if (own.isEmpty()) {
      out.accept(claim.key() + " has no backup; its pods need the data on " + claim.node() + ", or a new claim");
      backups.alternatives("").forEach(out);
    } else if (queryFailure.isPresent()) {
      fail(claim, queryFailure.get());
    } else {
      start(claim, backups, own.get(), reports.unresponsive());
    }
  }

  private void start(LocalClaim claim, ClaimBackups backups, BackupRecord from, List<String> unresponsive)
      throws InterruptedException {
    if (client.find(PersistentVolume.TYPE, ObjectKey.of(claim.volume()))
        .filter(now -> transferState(now).equals(transferState(claim.volume()))).isEmpty()) {
      fail(claim, "it was moved, restored or deleted meanwhile; check it with \"keelson volumes\"");
      return;
    }
    var store = new RestoredBackup(client).of(from, restored);
    if (store.filter(Manifest::lacksUnknownVolumes).isPresent()) {
      out.accept(claim.key() + ": the restored backup of " + store.get().time() + " is incomplete, and does not tell"
          + " which volumes it lacks; this one's snapshot is of " + from.copies().getFirst().time());
    } else if (!restorer.allowsOlder()
        && store.filter(backup -> backup.lacksVolumes() && backup.ownCopy(from.copies()).isEmpty()).isPresent()) {
      fail(claim, "the restored backup of " + store.get().time() + " is incomplete, and has only the earlier snapshot"
          + " of " + from.copies().getFirst().time() + "; restore a complete backup, or add --allow-older");
      return;
    }
    if (!unresponsive.isEmpty()) {
      out.accept(claim.key() + ": newer data may be on nodes that do not respond (" + String.join(", ", unresponsive)
          + "); \"keelson volumes\" lists it when they are back");
    }
    try {
      var where = new Destination(nodeOfGroup(claim), true, restorer::warn);
      var _ = restorer.start(backups, from, store, claim.key(), where);
      started.add(claim);
    } catch (IOException | UserError | Refusal failed) {
      fail(claim, Causes.of(failed));
    }
  }

  /** Returns the node to which another claim of the same pods is being restored; empty if there is none. */
  private String nodeOfGroup(LocalClaim claim) {
    return groups.stream().filter(group -> group.contains(claim)).flatMap(List::stream).filter(started::contains)
        .flatMap(other -> client.find(PersistentVolume.TYPE, ObjectKey.of(other.volume())).stream())
        .flatMap(volume -> Transfer.of(volume).stream()).map(Transfer::target).findFirst().orElse("");
  }

  /** Reports data without a PersistentVolume. It was created after the backup, perhaps under a reused claim name. */
  private void reportOrphans(NodeInventories reports) {
    var known = client.list(PersistentVolume.TYPE, Selection.ALL).stream().map(PersistentVolume::name)
        .collect(Collectors.toSet());
    reports.copies().stream()
        .filter(each -> each.copy().role() == NodeCopy.Role.LIVE && !known.contains(each.copy().volume()))
        .forEach(each -> out.accept("No claim has the volume " + each.copy().volume() + ", of which " + each.text()));
  }

  private static Optional<String> transferState(PersistentVolume volume) {
    return Transfer.of(volume).map(transfer -> transfer.id() + transfer.phase());
  }

  private void fail(LocalClaim claim, String cause) {
    failures.add(claim.key() + ": " + cause);
    out.accept("Failed to restore " + failures.getLast());
  }
}

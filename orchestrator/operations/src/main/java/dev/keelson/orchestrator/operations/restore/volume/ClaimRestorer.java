package dev.keelson.orchestrator.operations.restore.volume;

import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.liveness.Machines;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.operations.backup.file.Manifest;
import dev.keelson.orchestrator.operations.backup.s3.S3Flags;
import dev.keelson.orchestrator.operations.backup.volume.LocalClaim;
import dev.keelson.orchestrator.operations.volume.Agents;
import dev.keelson.orchestrator.operations.volume.Destination;
import dev.keelson.orchestrator.operations.volume.Transfers;
import dev.keelson.orchestrator.operations.volume.VolumeMover;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import dev.keelson.orchestrator.volume.data.BackupRecord;
import dev.keelson.orchestrator.volume.data.NodeCopy;
import dev.keelson.orchestrator.volume.data.Transfer;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Restores one claim at a time.
 *
 * @param base the location of the repositories, if it is not the recorded one
 * @param allowsOlder whether the user accepts a backup although newer data exists or may exist
 */
public record ClaimRestorer(RestClient client, S3Flags s3, Optional<String> base, boolean allowsOlder,
    Consumer<String> out) {
  /** The limit on snapshots to try, because they are listed in an annotation. */
  private static final int CANDIDATES_MAX = 100;

  /** Restores a claim. If {@code node} is empty, a node is chosen. */
  public void restore(ObjectKey claim, BackupSelector wanted, Optional<ObjectKey> into, String node)
      throws IOException, InterruptedException {
    var backups = ClaimBackups.read(client, claim);
    var from = backups.choose(wanted);
    into.ifPresent(this::requireNew);
    var warning = into.isPresent() ? Optional.<String>empty() : newerDataWarning(claim, from);
    if (warning.isPresent() && wanted instanceof BackupSelector.Newest && !allowsOlder) {
      throw new UserError("did not restore " + claim + ": " + warning.get() + "; to use the backup, add --allow-older");
    }
    warning.ifPresent(text -> out.accept(claim + ": " + text));
    var destination = new Destination(node, false, this::warn);
    new VolumeMover(client, out).follow(start(backups, from, Optional.empty(), into.orElse(claim), destination));
  }

  /** Warns of a surviving copy that the user may believe lost. Restoring a claim that has its data is a rollback. */
  private Optional<String> newerDataWarning(ObjectKey key, BackupRecord from) {
    var claim = find(key);
    if (claim.flatMap(LocalClaim::runningTransfer).filter(running -> !running.isMove()).isPresent()) {
      return Optional.empty(); // the choice has been made
    }
    var holdings = NodeInventories.read(client);
    if (claim.isPresent() && claim.get().volume().name().equals(from.volume())) {
      return holdings.has(claim.get()) ? Optional.empty() : new OtherCopies(claim.get(), holdings).newerDataWarning();
    }
    boolean isKept = client.find(PersistentVolume.TYPE, ObjectKey.of(from.volume()))
        .filter(PersistentVolumes::isDueForDeletion).isEmpty();
    return holdings.copies(from.volume()).stream().filter(each -> isKept && each.copy().role() == NodeCopy.Role.LIVE)
        .findFirst().map(each -> each.text() + " of the deleted claim's volume " + from.volume()
            + ", which may be newer; to continue with it, bind a claim to that volume");
  }

  /**
   * Starts the restore, prints the chosen backup, waits for the download, and returns the name of the volume.
   *
   * @param store the backup of the store that the data is to match
   */
  String start(ClaimBackups backups, BackupRecord from, Optional<Manifest> store, ObjectKey into,
      Destination destination) throws IOException, InterruptedException {
    var choices = store.map(manifest -> manifest.restoreCandidates(from.copies())).orElse(from.copies().subList(0, 1));
    var chosen = choices.getFirst();
    var usable = from.copies().stream().filter(copy -> base.isPresent() || copy.base().equals(chosen.base())).toList();
    var candidates = usable.stream().filter(copy -> allowsOlder || choices.contains(copy)).limit(CANDIDATES_MAX)
        .toList();
    var repository = s3.repository(base.orElse(chosen.base()));
    var volume = new Transfers(client).restore(from, candidates, into, destination, repository);
    out.accept(into + ": using snapshot " + chosen.snapshot() + ", saved at " + chosen.time() + " on node "
        + chosen.node() + ", of " + backups.owner(from));
    backups.alternatives(from.volume()).forEach(out);
    try {
      new VolumeMover(client, out).followCopy(volume);
      return volume;
    } catch (IOException failed) {
      throw usable.size() == 1 ? failed : new IOException(failed.getMessage() + "; if that backup is damaged, \"keelson"
          + " backup verify\" finds the intact ones, and --snapshot=" + usable.get(1).snapshot() + " takes the one of "
          + usable.get(1).time() + (allowsOlder ? "" : "; if it is gone, --allow-older takes the newest that exists"),
          failed);
    }
  }

  /** Switches a claim to a copy that a node has, named as NODE or NODE:PATH. */
  public void adopt(ObjectKey key, String location) throws IOException, InterruptedException {
    var claim = find(key).orElseThrow(() -> new UserError("the claim " + key + " does not exist, or has no local"
        + " volume: \"keelson volumes\" lists the claims"));
    var volume = claim.volume().name();
    var running = claim.runningTransfer().filter(each -> each.work() instanceof Transfer.Adopt && each.isCommitted()
        && location.split(":", -1)[0].equals(each.target()));
    if (running.isEmpty()) { // otherwise the command is repeated, and the copy may be in place by now
      var found = NodeInventories.read(client).copies(volume).stream()
          .filter(each -> location.equals(each.location()) || location.equals(each.node() + ":" + each.copy().path()))
          .findFirst().orElseThrow(() -> new UserError("no node reports a copy of " + key + " at " + location
              + ": choose one from \"keelson volumes\", as NODE:PATH"));
      if (found.copy().path().isEmpty()) {
        throw new UserError("node " + found.node() + " cannot switch to its copy: upgrade its agent");
      }
      if (found.copy().role() == NodeCopy.Role.LIVE && found.node().equals(claim.node())
          && claim.runningTransfer().isEmpty()) {
        throw new UserError(key + " already uses the copy in " + found.copy().path() + " on " + found.node()
            + ": choose another from \"keelson volumes\", as NODE:PATH");
      }
      requireUpgraded(claim.node(), found.node());
      var _ = new Transfers(client).adopt(key, new Destination(found.node(), false, this::warn),
          new Transfer.Adopt(found.copy().role() == NodeCopy.Role.LIVE ? "" : found.copy().name()));
    }
    new VolumeMover(client, out).follow(volume);
  }

  /** Programs of 0.2.0 cannot read such a transfer, and would never finish it. A server's agent is upgraded with it. */
  private void requireUpgraded(String source, String target) throws IOException, InterruptedException {
    for (var node : client.list(Node.TYPE, Selection.ALL, each -> each.editStatus().removeImages())) {
      boolean takesPart = Machines.isServer(node) || node.name().equals(source) || node.name().equals(target);
      if (takesPart && Agents.isUp(node) && !new Agents(client).inventory(node.name()).adoptsAndChecks()) {
        throw new UserError("the release on " + node.name() + " cannot switch a claim to another copy: upgrade that"
            + " machine first");
      }
    }
  }

  void warn(String text) {
    out.accept("Warning: " + text);
  }

  private Optional<LocalClaim> find(ObjectKey claim) {
    return LocalClaim.list(client).stream().filter(each -> each.key().equals(claim)).findFirst();
  }

  /** The claim of an unfinished restore counts as new, so that the command can be repeated. */
  private void requireNew(ObjectKey claim) {
    if (client.find(PersistentVolumeClaim.TYPE, claim).isPresent()
        && find(claim).flatMap(LocalClaim::runningTransfer).filter(Transfer::newClaim).isEmpty()) {
      throw new UserError("the claim " + claim + " already exists: give --to a new name, or leave it out to restore in"
          + " place");
    }
  }
}

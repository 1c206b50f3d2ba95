package dev.keelson.orchestrator.operations.volume;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.join.RestoreNotice;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Namespace;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.storage.v1.StorageClass;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import dev.keelson.orchestrator.volume.data.BackupCopy;
import dev.keelson.orchestrator.volume.data.BackupRecord;
import dev.keelson.orchestrator.volume.data.LocalStorage;
import dev.keelson.orchestrator.volume.data.Replicas;
import dev.keelson.orchestrator.volume.data.ReplicatedStorage;
import dev.keelson.orchestrator.volume.data.Repository;
import dev.keelson.orchestrator.volume.data.Transfer;
import dev.keelson.orchestrator.volume.data.Transfer.Phase;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Starts and cancels moves and restores. {@link TransferDriver} does the work, so a command may exit at any
 * time, and repeating it joins the running transfer. The message of an {@link IOException} is meant for the user.
 */
public record Transfers(RestClient client) {
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final int ID_BYTES = 8;
  private static final int TOKEN_BYTES = 32;

  /** Starts moving a claim and its pods' other local claims, and returns their volumes. {@code node} may be empty. */
  public List<String> move(ObjectKey claim, String node) throws IOException, InterruptedException {
    return move(claim, node, new Transfer.Move());
  }

  /** Like {@link #move(ObjectKey, String)}. Replicated volumes of the pods stay, so the node must have their copies. */
  List<String> move(ObjectKey claim, String node, Transfer.Move work) throws IOException, InterruptedException {
    var own = volumeOf(claim);
    var group = ClaimGroup.of(client, claim);
    var running = group.volumes().stream()
        .flatMap(volume -> Transfer.running(volume).map(each -> new TransferState(client, volume, each)).stream())
        .toList();
    var wanted = node.isEmpty() && !running.isEmpty() ? running.getFirst().transfer().target() : node;
    var ids = new LinkedHashMap<String, String>();
    for (var state : running) {
      if (!state.transfer().work().equals(work) || !state.transfer().target().equals(wanted)) {
        throw busyError(state.volume(), state.transfer());
      }
      ids.put(state.volume().name(), state.transfer().id());
    }
    var toMove = group.volumes().stream().filter(volume -> !ids.containsKey(volume.name())
        && PersistentVolumes.onlyNode(volume).filter(holder -> !holder.equals(wanted)).isPresent()).toList();
    if (toMove.isEmpty() && ids.isEmpty()) {
      throw new IOException("claim " + claim + " is already on node " + wanted + "; choose another node");
    }
    if (!toMove.isEmpty()) {
      long bytes = bytesToMove(toMove);
      var nodes = group.nodesWithCopies(nodes(wanted), wanted);
      var target = new TargetPlan(nodeOf(own), bytes, group.pods(),
          Optional.of(PodFit.read(client, nodes, group.pods()))).chooseReachable(nodes, wanted);
      if (work.replicates()) {
        requireReplication(claim, toMove, target);
      }
      var leaving = toMove.stream().filter(volume -> !nodeOf(volume).equals(target)).toList();
      for (var volume : leaving) {
        ids.put(volume.name(), running.isEmpty() ? randomHex(ID_BYTES) : reservedId(running.getFirst(), volume));
      }
      for (var volume : leaving) {
        start(volume, Transfer.begin(requireNonNull(ids.get(volume.name())), work, nodeOf(volume), target,
            storeRevision()),
            new TransferSecret.Content(randomHex(TOKEN_BYTES), Repository.NONE, ids, Map.of(), Map.of()));
      }
    }
    return List.copyOf(ids.keySet());
  }

  private void requireReplication(ObjectKey claim, List<PersistentVolume> volumes, String target) throws IOException {
    var nodes = ReplicaNodes.read(client, claim,
        volumes.stream().mapToLong(volume -> PersistentVolumes.capacity(volume).value()).sum());
    var obstacle = nodes.obstacle(target, "").or(() -> nodes.choose(List.of(target)).isPresent() ? Optional.empty()
        : Optional.of("it needs a second node, but " + nodes.shortage(List.of(target))));
    if (obstacle.isPresent()) {
      throw new IOException("claim " + claim + " cannot be replicated: " + obstacle.get());
    }
  }

  /** Returns the ID that a running move has reserved for a volume whose transfer a killed command did not start. */
  private String reservedId(TransferState running, PersistentVolume volume) throws IOException {
    return new TransferSecret(client, running.transfer().id()).read().map(content -> content.group().get(volume.name()))
        .filter(id -> Transfer.of(volume).filter(last -> last.id().equals(id)).isEmpty())
        .orElseThrow(() -> busyError(running.volume(), running.transfer()));
  }

  private long bytesToMove(List<PersistentVolume> volumes) throws IOException, InterruptedException {
    var agents = new Agents(client);
    long bytes = 0;
    for (var volume : volumes) {
      var claim = PersistentVolumes.claim(volume);
      var node = nodeOf(volumeOf(client.get(PersistentVolumeClaim.TYPE, claim)));
      var remedy = "run \"keelson volumes restore " + claim + "\"";
      if (!agents.isUp(node)) {
        throw new IOException("claim " + claim + " is on node " + node + ", which is not Ready; start it or " + remedy);
      }
      var used = agents.inventory(node).used().get(volume.name());
      if (used == null) {
        throw new IOException("the data of claim " + claim + " is missing on node " + node + "; " + remedy);
      }
      bytes += LocalStorage.isSized(volume) ? PersistentVolumes.capacity(volume).value() : Math.max(0, used);
    }
    return bytes;
  }

  /**
   * Starts a restore, and returns the name of the volume.
   *
   * @param candidates the copies to try; the first one that the repository has is restored
   * @param into the claim to restore; it is created if it does not exist
   */
  public String restore(BackupRecord from, List<BackupCopy> candidates, ObjectKey into, Destination destination,
      Repository repository) throws IOException, InterruptedException {
    var node = destination.node();
    if (candidates.isEmpty()) {
      throw new IOException("claim " + from.claim() + " has no such backup; \"keelson volumes backups\" lists them");
    }
    var snapshots = candidates.stream().map(BackupCopy::snapshot).toList();
    var last = runningFor(into).orElse(null);
    if (last != null && !clearForRestore(last)) {
      if (last.transfer().work() instanceof Transfer.Restore running && running.origin().equals(from.volume())
          && snapshots.containsAll(running.snapshots()) && running.snapshots().contains(snapshots.getFirst())
          && (node.isEmpty() || node.equals(last.transfer().target()))) {
        return last.volume().name();
      }
      throw busyError(last.volume(), last.transfer());
    }
    if (client.find(Namespace.TYPE, ObjectKey.of(into.namespace())).filter(found -> !found.isDeleting()).isEmpty()) {
      throw new IOException("namespace " + into.namespace() + " does not exist, or is being deleted; create it first,"
          + " with \"kubectl create namespace " + into.namespace() + "\"");
    }
    var claim = client.find(PersistentVolumeClaim.TYPE, into);
    var volume = claim.isPresent() ? volumeOf(claim.get()) : null;
    var pods = volume != null ? inheritedPods(volume, last) : Map.<String, JsonNode>of();
    long bytes = volume != null ? PersistentVolumes.capacity(volume).value() : candidates.getFirst().bytes();
    boolean sized = volume != null ? LocalStorage.isSized(volume) : from.sized();
    var group = ClaimGroup.of(client, into);
    // Only the repository knows how much a plain volume holds, so the agent checks that.
    var plan = new TargetPlan(volume != null ? nodeOf(volume) : "", sized ? bytes : 0, group.pods(), Optional.empty());
    var wanted = node.isEmpty() ? defaultNode(group, plan, candidates.getFirst()) : node;
    var nodes = fitting(nodes(wanted), wanted, volume != null ? ReplicatedStorage.isReplicated(volume)
        : !from.storageClass().isEmpty() && client.find(StorageClass.TYPE, ObjectKey.of(from.storageClass()))
            .filter(ReplicatedStorage::isReplicated).isPresent());
    var transfer = Transfer.begin(randomHex(ID_BYTES), new Transfer.Restore(from.volume(), snapshots), plan.source(),
        plan.choose(nodes, wanted), storeRevision());
    new RestoreFit(client, into, group, nodes, transfer).check(destination.othersFollow()).forEach(destination.warn());
    // With the labels, an operator would mistake a claim of another name for one of its own.
    var labels = into.equals(new ObjectKey(from.namespace(), from.claim())) ? from.labels() : Map.<String, String>of();
    return start(volume != null ? volume : NewClaim.volume(client, from, bytes, into, transfer), transfer,
        new TransferSecret.Content("", repository, Map.of(), pods, labels));
  }

  /** Starts to switch a claim to a copy of its data that a node has, and returns the name of the volume. */
  public String adopt(ObjectKey claim, Destination destination, Transfer.Adopt copy)
      throws IOException, InterruptedException {
    var node = destination.node();
    var last = runningFor(claim).orElse(null);
    if (last != null && !clearForRestore(last)) {
      if (last.transfer().work().equals(copy) && last.transfer().target().equals(node)) {
        return last.volume().name();
      }
      throw busyError(last.volume(), last.transfer());
    }
    var volume = volumeOf(claim);
    if (copy.setAside().isEmpty() && Replicas.of(volume).orElse(Replicas.NONE).isIncomplete(node)) {
      throw new IOException("the copy on node " + node + " is incomplete, because its resynchronisation did not finish;"
          + " restore a backup instead");
    }
    var group = ClaimGroup.of(client, claim);
    var plan = new TargetPlan(nodeOf(volume), 0, group.pods(), Optional.empty());
    var nodes = fitting(nodes(node), node, ReplicatedStorage.isReplicated(volume));
    var transfer = Transfer.begin(randomHex(ID_BYTES), copy, plan.source(), plan.choose(nodes, node), storeRevision());
    var pods = inheritedPods(volume, last);
    new RestoreFit(client, claim, group, nodes, transfer).check(destination.othersFollow()).forEach(destination.warn());
    return start(volume, transfer, new TransferSecret.Content("", Repository.NONE, Map.of(), pods, Map.of()));
  }

  /** Returns the saved pods of the transfer that is being replaced. Throws if the volume has another one by now. */
  private Map<String, JsonNode> inheritedPods(PersistentVolume volume, @Nullable TransferState previous)
      throws IOException {
    var stuck = Transfer.running(volume);
    if (stuck.isPresent() && (previous == null || !stuck.get().equals(previous.transfer()))) {
      throw busyError(volume, stuck.get());
    }
    return stuck.map(replaced -> new TransferSecret(client, replaced.id()).pods()).orElse(Map.of());
  }

  /** Whether a restore may replace a transfer. If the transfer can still be aborted, this aborts it and waits. */
  private boolean clearForRestore(TransferState state) throws IOException, InterruptedException {
    var transfer = state.transfer();
    var agents = new Agents(client);
    boolean isLost = !agents.isUp(transfer.target()) || new RestoreNotice(client).isRestoredSince(transfer.version());
    if (transfer.phase() == Phase.COMMITTED) {
      return isLost || transfer.status() instanceof Transfer.Retrying;
    }
    if (!isLost && (!transfer.isMove() || agents.isUp(transfer.source()))) {
      return false;
    }
    if (transfer.canAbort() && !state.abort(state.group(), "replaced by a restore")) {
      return false;
    }
    var _ = new TransferWatch(client, state.volume().name(), _ -> { }).until(Transfer::isFinished);
    return true;
  }

  /** Prefers the claim's node, then the node of its pods' other volumes, then the node that wrote the copy. */
  private String defaultNode(ClaimGroup group, TargetPlan plan, BackupCopy copy) {
    return group.volumes().stream().map(ClaimGroup::eventualNode)
        .filter(node -> new Agents(client).isUp(node)).findFirst()
        .or(() -> client.list(Node.TYPE, Selection.ofFields("metadata.name=" + copy.node())).stream()
            .filter(node -> plan.obstacle(node).isEmpty()).map(Node::name).findFirst())
        .orElse("");
  }

  private List<Node> nodes(String wanted) throws IOException, InterruptedException {
    var nodes = client.list(Node.TYPE, Selection.ALL, node -> node.editStatus().removeImages());
    if (nodes.stream().anyMatch(node -> node.name().equals(wanted) && Agents.isUp(node))) {
      var _ = new Agents(client).inventory(wanted); // an old agent would otherwise be reported as having no room
    }
    return nodes;
  }

  /** Leaves out the nodes without DRBD for a replicated volume. Throws if the wanted node is among them, or all. */
  private static List<Node> fitting(List<Node> nodes, String wanted, boolean isReplicated) throws IOException {
    var able = nodes.stream().filter(node -> !isReplicated || ReplicatedStorage.canHoldCopy(node)).toList();
    for (var node : nodes) {
      if ((able.isEmpty() || node.name().equals(wanted)) && !able.contains(node)) {
        throw new IOException("the volume is replicated, so node " + node.name() + " "
            + ReplicatedStorage.requirements(node));
      }
    }
    return able;
  }

  /** The store's current revision. The volume's resourceVersion may be older than the last restore of the cluster. */
  private String storeRevision() {
    return client.list(ResourceTypes.PERSISTENT_VOLUMES, Selection.ofFields("metadata.name=none")).resourceVersion();
  }

  private String start(PersistentVolume volume, Transfer transfer, TransferSecret.Content content) throws IOException {
    var secret = new TransferSecret(client, transfer.id());
    secret.create(content);
    try {
      return (transfer.newClaim() ? client.create(PersistentVolume.TYPE, "", volume)
          : client.update(PersistentVolume.TYPE, transfer.annotate(RestoreHistory.annotate(volume.copy())))).name();
    } catch (Refusal refusal) {
      if (refusal.code() < 500) { // otherwise the write may have succeeded
        secret.delete();
      }
      throw new IOException("failed to write the volume of claim " + PersistentVolumes.claim(volume) + " ("
          + refusal.text() + "); repeat the command", refusal);
    }
  }

  /** Makes the driver undo a transfer. Throws {@link UserError} if there is none, or it is too late. */
  public void cancel(ObjectKey claim) {
    while (true) {
      var state = runningFor(claim).orElseThrow(() -> new UserError(
          "claim " + claim + " is not being moved or restored; \"keelson volumes\" shows its state"));
      var group = state.group();
      boolean isAborting = state.transfer().phase() == Phase.ABORTING;
      if (!isAborting && group.toAbort().isEmpty()) {
        throw new UserError("claim " + claim + " has already switched to the copy on node " + state.transfer().target()
            + "; wait for the end, then move or restore it again");
      }
      if (isAborting || state.abort(group, "cancelled by \"keelson volumes cancel\"")) {
        return;
      }
    }
  }

  /** Searches the volumes, because a new claim is created after its volume. */
  private Optional<TransferState> runningFor(ObjectKey claim) {
    return client.list(PersistentVolume.TYPE, Selection.ALL).stream()
        .filter(volume -> PersistentVolumes.claim(volume).equals(claim))
        .flatMap(volume -> Transfer.running(volume).map(each -> new TransferState(client, volume, each)).stream())
        .findFirst();
  }

  private PersistentVolume volumeOf(ObjectKey claim) throws IOException {
    return volumeOf(client.find(PersistentVolumeClaim.TYPE, claim).orElseThrow(
        () -> new IOException("claim " + claim + " does not exist; \"keelson volumes\" lists the claims")));
  }

  /** Refuses a claim that would be deleted, with its data, as soon as its pods are stopped. */
  private PersistentVolume volumeOf(PersistentVolumeClaim claim) throws IOException {
    var name = "claim " + ObjectKey.of(claim);
    if (claim.isDeleting() || claim.metadata().ownerReferences().stream().anyMatch(each -> each.kind().equals("Pod"))) {
      throw new IOException(name + (claim.isDeleting() ? " is being deleted" : " is ephemeral")
          + ", so stopping its pod would delete the data; use another claim");
    }
    if (claim.spec().volumeName().isEmpty()) {
      throw new IOException(name + " has no volume yet; start a pod that uses it, or delete it so that a restore can"
          + " create it");
    }
    return ClaimGroup.localVolume(client, claim).orElseThrow(() -> new IOException(name + " is not bound to a local"
        + " volume; choose a claim that \"keelson volumes\" lists, or restore into a new one with --to"));
  }

  private static IOException busyError(PersistentVolume volume, Transfer running) {
    var claim = PersistentVolumes.claim(volume);
    return new IOException("claim " + claim + " is being " + (running.isMove() ? "moved" : "restored")
        + " to node " + running.target() + "; wait for that, or run \"keelson volumes cancel " + claim + "\"");
  }

  private static String nodeOf(PersistentVolume volume) {
    return PersistentVolumes.localNode(volume).orElseThrow();
  }

  private static String randomHex(int length) {
    var bytes = new byte[length];
    RANDOM.nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }
}

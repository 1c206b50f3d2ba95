package dev.keelson.orchestrator.operations.volume;

import static java.util.Objects.requireNonNull;

import dev.keelson.base.UserError;
import dev.keelson.base.time.SystemTime;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.join.RestoreNotice;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import dev.keelson.orchestrator.volume.data.BackupRecord;
import dev.keelson.orchestrator.volume.data.Copy;
import dev.keelson.orchestrator.volume.data.LocalStorage;
import dev.keelson.orchestrator.volume.data.Repository;
import dev.keelson.orchestrator.volume.data.Transfer;
import dev.keelson.orchestrator.volume.data.Transfer.Kind;
import dev.keelson.orchestrator.volume.data.Transfer.Phase;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Starts, watches and cancels moves and restores. {@link TransferDriver} does the work, so a command may exit at any
 * time, and repeating it joins the running transfer. The message of an {@link IOException} is meant for the user.
 */
public record Transfers(RestClient client) {
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final int ID_BYTES = 8;
  private static final int TOKEN_BYTES = 32;
  private static final Duration POLL = Duration.ofMillis(250);

  /**
   * Starts to move a claim and the other local claims of its pods, and returns the names of their volumes.
   *
   * @param node empty to choose one
   */
  public List<String> move(ObjectKey claim, String node) throws IOException, InterruptedException {
    var own = volumeOf(client.find(PersistentVolumeClaim.TYPE, claim).orElseThrow(
        () -> new IOException("claim " + claim + " does not exist; \"keelson volumes\" lists the claims")));
    var group = ClaimGroup.of(client, claim);
    var wanted = node.isEmpty() ? Transfer.running(own).map(Transfer::target).orElse("") : node;
    var ids = new LinkedHashMap<String, String>();
    var due = new ArrayList<PersistentVolume>();
    for (var volume : group.volumes()) {
      var running = Transfer.running(volume).orElse(null);
      if (running != null) {
        if (running.kind() != Kind.MOVE || !running.target().equals(wanted)) {
          throw busy(volume, running);
        }
        ids.put(volume.name(), running.id());
      } else if (!nodeOf(volume).equals(wanted)) {
        due.add(volume);
        ids.put(volume.name(), random(ID_BYTES));
      }
    }
    if (ids.isEmpty()) {
      throw new IOException("claim " + claim + " is already on node " + wanted + "; choose another node");
    }
    if (!due.isEmpty()) {
      var target = new TargetPlan(nodeOf(own), bytesToMove(due), group.pods()).chooseReachable(nodes(wanted), wanted);
      for (var volume : due) {
        if (nodeOf(volume).equals(target)) {
          ids.remove(volume.name());
          continue;
        }
        var transfer = new Transfer(requireNonNull(ids.get(volume.name())), Kind.MOVE, Phase.COPYING, nodeOf(volume),
            target, "", List.of(), false, version(), "", false);
        start(volume, transfer,
            new TransferSecret.Content(random(TOKEN_BYTES), Repository.NONE, ids, Map.of(), Map.of()));
      }
    }
    return List.copyOf(ids.keySet());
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
   * @param candidates the first one that the repository has is restored
   * @param into is created if it does not exist
   * @param node empty to choose one
   */
  public String restore(BackupRecord from, List<Copy> candidates, ObjectKey into, String node, Repository repository)
      throws IOException, InterruptedException {
    if (candidates.isEmpty()) {
      throw new IOException("claim " + from.claim() + " has no such backup; \"keelson volumes backups\" lists them");
    }
    var snapshots = candidates.stream().map(Copy::snapshot).toList();
    var last = runningFor(into).orElse(null);
    if (last != null && !givesWay(last)) {
      var running = last.transfer();
      if (running.origin().equals(from.volume()) && running.snapshots().contains(snapshots.getFirst())
          && snapshots.containsAll(running.snapshots()) && (node.isEmpty() || node.equals(running.target()))) {
        return last.volume().name();
      }
      throw busy(last.volume(), running);
    }
    var claim = client.find(PersistentVolumeClaim.TYPE, into);
    var volume = claim.isPresent() ? volumeOf(claim.get()) : null;
    var stuck = Optional.ofNullable(volume).flatMap(Transfer::running);
    if (volume != null && stuck.isPresent() && (last == null || !stuck.get().equals(last.transfer()))) {
      throw busy(volume, stuck.get());
    }
    long bytes = volume != null ? PersistentVolumes.capacity(volume).value() : candidates.getFirst().bytes();
    boolean sized = volume != null ? LocalStorage.isSized(volume) : from.sized();
    var group = ClaimGroup.of(client, into);
    // Only the repository knows how much a plain volume holds, so the agent checks that.
    var plan = new TargetPlan(volume != null ? nodeOf(volume) : "", sized ? bytes : 0, group.pods());
    var wanted = node.isEmpty() ? usualNode(group, plan, candidates.getFirst()) : node;
    var target = plan.choose(nodes(wanted), wanted);
    var transfer = new Transfer(random(ID_BYTES), Kind.RESTORE, Phase.COPYING, plan.source(), target, from.volume(),
        snapshots, volume == null, version(), "", false);
    // With the labels, an operator would mistake a claim of another name for one of its own.
    var labels = into.equals(new ObjectKey(from.namespace(), from.claim())) ? from.labels() : Map.<String, String>of();
    var content = new TransferSecret.Content("", repository, Map.of(),
        stuck.map(replaced -> new TransferSecret(client, replaced.id()).pods()).orElse(Map.of()), labels);
    return start(volume != null ? volume : NewClaim.volume(client, from, bytes, into, transfer), transfer, content);
  }

  /** Whether a restore may take the place of a transfer. One that can still end in order is made to end first. */
  private boolean givesWay(TransferState state) throws IOException, InterruptedException {
    var transfer = state.transfer();
    var agents = new Agents(client);
    boolean isLost = !agents.isUp(transfer.target()) || new RestoreNotice(client).isRestoredSince(transfer.version());
    if (transfer.phase() == Phase.COMMITTED) {
      return isLost || isFailing(transfer);
    }
    if (!isLost && (transfer.kind() == Kind.RESTORE || agents.isUp(transfer.source()))) {
      return false;
    }
    if (transfer.canAbort() && !state.enter(Phase.ABORTING, "replaced by a restore")) {
      return false;
    }
    var _ = watch(state.volume().name(), _ -> { });
    return true;
  }

  /** The claim's own node, else that of its pods' other volumes, else the one that may have the only repository. */
  private String usualNode(ClaimGroup group, TargetPlan plan, Copy copy) {
    return group.volumes().stream()
        .map(volume -> Transfer.running(volume).map(Transfer::target).orElseGet(() -> nodeOf(volume)))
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

  /** The store's current revision. That of the volume may be older than the last restore of the cluster. */
  private String version() {
    return client.list(ResourceTypes.PERSISTENT_VOLUMES, Selection.ofFields("metadata.name=none")).resourceVersion();
  }

  private String start(PersistentVolume volume, Transfer transfer, TransferSecret.Content content) throws IOException {
    var secret = new TransferSecret(client, transfer.id());
    secret.create(content);
    try {
      return (transfer.newClaim() ? client.create(PersistentVolume.TYPE, "", volume)
          : client.update(PersistentVolume.TYPE, transfer.annotate(volume))).name();
    } catch (Refusal refusal) {
      if (refusal.code() < 500) { // otherwise the write may have succeeded
        secret.delete();
      }
      throw new IOException("failed to write the volume of claim " + PersistentVolumes.claim(volume) + " ("
          + refusal.text() + "); repeat the command", refusal);
    }
  }

  /** Waits for the end of a volume's transfer, and throws if it has failed or keeps failing. */
  public void await(String volume, Consumer<String> progress) throws IOException, InterruptedException {
    var result = watch(volume, progress).orElseThrow(() -> new IOException(new TransferEvents(client).failure(volume)
        .orElse("volume " + volume + " or its transfer was deleted; check \"keelson volumes\"")));
    if (result.phase() == Phase.FAILED) {
      throw new IOException(result.message());
    }
  }

  private Optional<Transfer> watch(String volume, Consumer<String> progress) throws IOException, InterruptedException {
    long heard = SystemTime.CLOCK.monotonicNanos();
    long changed = heard;
    Transfer shown = null;
    while (true) {
      try {
        var now = TransferState.read(client, volume).map(TransferState::transfer).orElse(null);
        if (now != null && shown != null && !now.id().equals(shown.id())) {
          throw new IOException("another command has taken over volume " + volume + "; check \"keelson volumes\"");
        }
        if (now == null || now.isFinished()) {
          return Optional.ofNullable(now);
        }
        heard = SystemTime.CLOCK.monotonicNanos();
        if (!now.equals(shown)) {
          shown = now;
          changed = heard;
          progress.accept(describe(now));
        } else if (isFailing(now) && heard - changed > Agents.SILENCE_MAX.toNanos()) {
          throw new IOException(now.message());
        }
      } catch (Unreachable | Refusal failed) {
        if ((failed instanceof Refusal refusal && !Agents.isTransient(refusal))
            || SystemTime.CLOCK.monotonicNanos() - heard > Agents.SILENCE_MAX.toNanos()) {
          throw new IOException("failed to read volume " + volume + " (" + failed.getMessage()
              + "); the servers continue, so repeat the command to see the result", failed);
        }
      }
      Thread.sleep(POLL);
    }
  }

  /** After the commit, the driver never gives up, and writes a message only for an error. */
  private static boolean isFailing(Transfer transfer) {
    return Set.of(Phase.COMMITTED, Phase.RELEASING).contains(transfer.phase()) && !transfer.message().isEmpty();
  }

  private static String describe(Transfer transfer) {
    var detail = transfer.message().isEmpty() ? "" : ": " + transfer.message();
    return switch (transfer.phase()) {
      case COPYING -> "copying to node " + transfer.target() + detail;
      case STOPPING -> "stopping the pods and completing the copy" + detail;
      case COMMITTED -> "switching to the new copy" + detail;
      case RELEASING, DONE -> "starting the pods and cleaning up" + detail;
      case ABORTING, FAILED -> "undoing the changes";
    };
  }

  /** Makes the driver undo a transfer. Throws {@link UserError} if there is none, or it is too late. */
  public void cancel(ObjectKey claim) {
    while (true) {
      var state = runningFor(claim).orElseThrow(() -> new UserError(
          "claim " + claim + " is not being moved or restored; \"keelson volumes\" shows its state"));
      var phase = state.transfer().phase();
      if (phase == Phase.COMMITTED || phase == Phase.RELEASING) {
        throw new UserError("claim " + claim + " has already switched to the copy on node " + state.transfer().target()
            + "; wait for the end, then move or restore it again");
      }
      if (phase == Phase.ABORTING || state.enter(Phase.ABORTING, "cancelled by \"keelson volumes cancel\"")) {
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

  /** Refuses a claim that would be deleted, with its data, as soon as its pods are stopped. */
  private PersistentVolume volumeOf(PersistentVolumeClaim claim) throws IOException {
    var name = "claim " + ObjectKey.of(claim);
    if (claim.isDeleting() || claim.metadata().ownerReferences().stream().anyMatch(each -> each.kind().equals("Pod"))) {
      throw new IOException(name + (claim.isDeleting() ? " is being deleted" : " is ephemeral")
          + ", so stopping its pod would delete the data; use another claim");
    }
    return ClaimGroup.localVolume(client, claim).orElseThrow(() -> new IOException(name + " is not bound to a local"
        + " volume; choose a claim that \"keelson volumes\" lists, or restore into a new one with --to"));
  }

  private static IOException busy(PersistentVolume volume, Transfer running) {
    var claim = PersistentVolumes.claim(volume);
    return new IOException("claim " + claim + " is being " + (running.kind() == Kind.MOVE ? "moved" : "restored")
        + " to node " + running.target() + "; wait for that, or run \"keelson volumes cancel " + claim + "\"");
  }

  private static String nodeOf(PersistentVolume volume) {
    return PersistentVolumes.localNode(volume).orElseThrow();
  }

  private static String random(int length) {
    var bytes = new byte[length];
    RANDOM.nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }
}

package dev.keelson.orchestrator.operations.volume;

import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.join.RestoreNotice;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.volume.VolumeAnnotations;
import dev.keelson.orchestrator.volume.data.Job.Kind;
import dev.keelson.orchestrator.volume.data.Transfer;
import dev.keelson.orchestrator.volume.data.Transfer.Phase;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The phases of one move or restore. Each step repeats the current phase from its beginning, as far as the first job
 * that is still running. All of that work is idempotent, so recovery from a kill is an ordinary step. One thread.
 */
final class TransferSteps {
  /** When the next step is due. */
  enum Next { NOW, SOON, NEVER }

  private final RestClient client;
  private final String volume;
  private final InstantSource clock;
  private final Agents agents;
  private final TransferJobs jobs;
  private final TransferSecret secret;

  TransferSteps(RestClient client, String volume, String id, InstantSource clock) {
    this.client = client;
    this.volume = volume;
    this.clock = clock;
    this.agents = new Agents(client);
    this.jobs = new TransferJobs(agents, clock);
    this.secret = new TransferSecret(client, id);
  }

  /** After any exception, the caller has to try again. */
  Next step() throws IOException, InterruptedException {
    var state = TransferState.read(client, volume).orElse(null);
    if (state == null || !state.transfer().id().equals(secret.id()) || state.transfer().isFinished()) {
      secret.delete();
      return Next.NEVER;
    }
    try {
      return advance(state) ? Next.NOW : Next.SOON;
    } catch (IOException | Refusal | UserError failed) {
      if (failed instanceof Refusal refusal && Agents.isTransient(refusal)) {
        throw failed;
      }
      var cause = String.valueOf(failed.getMessage());
      if (state.transfer().canAbort()) {
        state.enter(Phase.ABORTING, cause);
        return Next.NOW;
      }
      if (state.transfer().phase() != Phase.ABORTING) { // whose message is the cause of the abort
        state.report(cause + " (will retry)");
      }
      throw failed;
    }
  }

  /** Whether the phase is over. */
  private boolean advance(TransferState state) throws IOException, InterruptedException {
    var transfer = state.transfer();
    if (transfer.canAbort() && new RestoreNotice(client).isRestoredSince(transfer.version())) {
      throw new IOException("the cluster was restored from a backup meanwhile; repeat the command");
    }
    var pods = new ClaimPods(client, state.claim());
    return switch (transfer.phase()) {
      case COPYING -> transfer.kind() == Transfer.Kind.MOVE ? copy(state) : download(state);
      case STOPPING -> stop(state, pods);
      case COMMITTED -> activate(state, pods);
      case RELEASING -> release(state, pods);
      case ABORTING -> abort(state, pods);
      case DONE, FAILED -> true;
    };
  }

  private boolean copy(TransferState state) throws IOException, InterruptedException {
    boolean isGroupReady = isGroupReady(state.transfer());
    if (!send(state, Kind.SEND)) {
      return false;
    }
    if (!isGroupReady) {
      state.reportWaiting();
      return false;
    }
    return state.enter(Phase.STOPPING, "");
  }

  private boolean download(TransferState state) throws IOException, InterruptedException {
    var transfer = state.transfer();
    if (transfer.newClaim()) {
      NewClaim.ensure(state, jobs.secret(transfer).labels());
    }
    var snapshot = jobs.poll(state, transfer.target(), Kind.RESTORE);
    return snapshot.isPresent()
        && state.write(transfer.withSnapshot(snapshot.get()).with(Phase.STOPPING, "")::annotate);
  }

  private boolean send(TransferState state, Kind pass) throws IOException, InterruptedException {
    return jobs.isDone(state, state.transfer().target(), Kind.RECEIVE)
        && jobs.isDone(state, state.transfer().source(), pass);
  }

  private boolean stop(TransferState state, ClaimPods pods) throws IOException, InterruptedException {
    var transfer = state.transfer();
    boolean isGroupReady = isGroupReady(transfer);
    boolean moves = transfer.kind() == Transfer.Kind.MOVE;
    Predicate<String> isLost = node -> !moves && !node.equals(transfer.target()) && !agents.isUp(node);
    pods.stop(secret, _ -> true, isLost);
    boolean copied = (isLost.test(transfer.source()) || jobs.isDone(state, transfer.source(), Kind.SEAL))
        && jobs.isDone(state, transfer.target(), Kind.SEAL)
        && (!moves || send(state, Kind.SEND_LAST));
    var path = copied ? jobs.poll(state, transfer.target(), Kind.FLUSH) : Optional.<String>empty();
    if (path.isEmpty()) {
      return false;
    }
    if (!isGroupReady) {
      state.reportWaiting();
      return false;
    }
    state.commit(path.get());
    return true;
  }

  /**
   * Whether the other volumes of the pods have finished this phase. Otherwise the pods would be down while a large
   * volume is copied, and a failure would leave their volumes on different nodes.
   */
  private boolean isGroupReady(Transfer own) throws IOException {
    boolean ready = true;
    for (var member : jobs.secret(own).group().entrySet()) {
      var state = member.getKey().equals(volume) ? null : TransferState.read(client, member.getKey()).orElse(null);
      if (state != null && state.transfer().id().equals(member.getValue())) {
        var other = state.transfer();
        ready &= switch (other.phase()) {
          case COPYING -> other.waiting() && own.phase() == Phase.COPYING;
          case STOPPING -> other.waiting() || own.phase() == Phase.COPYING;
          case COMMITTED, RELEASING, DONE -> true;
          case ABORTING, FAILED -> throw new IOException("claim " + state.claim() + " cannot move: " + other.message());
        };
      }
    }
    return ready;
  }

  private boolean activate(TransferState state, ClaimPods pods) throws IOException, InterruptedException {
    var target = state.transfer().target();
    if (!jobs.isDone(state, target, Kind.ACTIVATE)) {
      return false;
    }
    client.find(PersistentVolumeClaim.TYPE, state.claim()).filter(claim -> claim.spec().volumeName().equals(volume))
        .map(PersistentVolumeClaim::copy).ifPresent(claim -> {
          VolumeAnnotations.put(claim, VolumeAnnotations.SELECTED_NODE, target);
          client.update(PersistentVolumeClaim.TYPE, claim);
        });
    // A scheduler that had not yet seen the hold may have bound a pod to the source.
    pods.stop(secret, node -> !node.equals(target), node -> !agents.isUp(node));
    return state.enter(Phase.RELEASING, "");
  }

  private boolean release(TransferState state, ClaimPods pods) throws IOException, InterruptedException {
    var transfer = state.transfer();
    if (!pods.recreate(secret) || !jobs.isCleanedUp(state, transfer.source(), Kind.RETIRE)
        || !jobs.isCleanedUp(state, transfer.target(), Kind.RETIRE)) {
      return false;
    }
    var result = transfer.kind() == Transfer.Kind.MOVE
        ? "moved from node " + transfer.source() + " to node " + transfer.target()
        : "restored snapshot " + String.join(", ", transfer.snapshots()) + " on node " + transfer.target();
    new TransferEvents(client).succeeded(state, result, clock.instant());
    secret.delete();
    return state.enter(Phase.DONE, result);
  }

  private boolean abort(TransferState state, ClaimPods pods) throws IOException, InterruptedException {
    var transfer = state.transfer();
    if (!jobs.isCleanedUp(state, transfer.source(), Kind.ABORT) || !pods.recreate(secret)
        || !jobs.isCleanedUp(state, transfer.target(), Kind.ABORT)) {
      return false;
    }
    new TransferEvents(client).failed(state, clock.instant());
    secret.delete();
    if (transfer.newClaim()) {
      NewClaim.delete(state);
    }
    return state.enter(Phase.FAILED, transfer.message());
  }
}

package dev.keelson.orchestrator.operations.volume;

import dev.keelson.base.UserError;
import dev.keelson.orchestrator.object.NodeIps;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.value.IpSyntax;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import dev.keelson.orchestrator.volume.data.Job;
import dev.keelson.orchestrator.volume.data.Job.Kind;
import dev.keelson.orchestrator.volume.data.JobItem;
import dev.keelson.orchestrator.volume.data.JobState;
import dev.keelson.orchestrator.volume.data.LocalStorage;
import dev.keelson.orchestrator.volume.data.Peer;
import dev.keelson.orchestrator.volume.data.Repository;
import dev.keelson.orchestrator.volume.data.RepositoryOptions;
import dev.keelson.orchestrator.volume.data.Transfer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Sends the jobs of one transfer, and tracks how long agents do not respond. Only the transfer's worker uses it. */
final class TransferJobs {
  private static final int AGENT_PORT = 10_250;

  private final Agents agents;
  private final TransferSecret secret;
  private final InstantSource clock;
  private final Map<String, Instant> noResponseSince = new HashMap<>();

  TransferJobs(Agents agents, TransferSecret secret, InstantSource clock) {
    this.agents = agents;
    this.secret = secret;
    this.clock = clock;
  }

  /** Starts or polls a job. */
  Outcome run(TransferState state, String node, Kind kind) throws InterruptedException {
    try {
      return poll(state, node, kind);
    } catch (Agents.Failure failure) {
      var cause = String.valueOf(failure.getMessage());
      return switch (failure) {
        case Agents.NoResponse _ -> new Outcome.Silent(node, cause,
            Duration.between(noResponseSince.computeIfAbsent(node, _ -> clock.instant()), clock.instant()));
        case Agents.Outdated _, Agents.Refused _ -> new Outcome.Refused(cause);
      };
    }
  }

  /** See {@link TransferTask.CleanUp}. */
  Outcome cleanUp(TransferState state, String node, Kind kind) throws InterruptedException {
    try {
      return agents.isUp(node) ? poll(state, node, kind) : Outcome.DONE;
    } catch (Agents.Failure failure) {
      return switch (failure) {
        case Agents.NoResponse _, Agents.Outdated _ -> Outcome.DONE;
        case Agents.Refused _ -> new Outcome.Refused(String.valueOf(failure.getMessage()));
      };
    }
  }

  private Outcome poll(TransferState state, String node, Kind kind) throws Agents.Failure, InterruptedException {
    var request = job(state, kind);
    JobState job;
    try {
      job = agents.poll(node, request);
    } catch (Agents.Refused failed) {
      if (kind == Kind.RESTORE && !failed.loss.isEmpty()) {
        new RestoreLosses(new Catalog(agents.client())).record(node, request, failed.loss);
      }
      throw failed;
    }
    noResponseSince.remove(node);
    return job.state() == JobState.State.DONE ? new Outcome.Done(job.results().getOrDefault(state.volume().name(), ""))
        : new Outcome.Pending(job.message());
  }

  private Job job(TransferState state, Kind kind) {
    var transfer = state.transfer();
    var volume = state.volume();
    // All drivers use the same ids, so the next one joins a running copy instead of starting a second.
    var id = String.join("-", transfer.id(), transfer.phase().name(), kind.name())
        .toLowerCase(Locale.ROOT).replace('_', '-');
    boolean restores = kind == Kind.RESTORE;
    boolean streams = kind == Kind.RECEIVE || kind == Kind.SEND || kind == Kind.SEND_LAST;
    boolean replicated = state.replicates() && (restores || kind == Kind.RECEIVE || kind == Kind.FLUSH);
    var item = new JobItem(volume.name(), PersistentVolumes.capacity(volume).value(),
        replicated || LocalStorage.isSized(volume), transfer.origin(),
        restores ? new Catalog(agents.client()).password(transfer.origin()) : "",
        transfer.work() instanceof Transfer.Restore restore ? restore.snapshots() : List.of(), RepositoryOptions.NONE,
        replicated);
    return new Job(id, kind, transfer.id(), List.of(item), restores ? secret.require().repository() : Repository.NONE,
        streams ? peer(transfer) : Peer.NONE);
  }

  private Peer peer(Transfer transfer) {
    var target = agents.client().get(Node.TYPE, ObjectKey.of(transfer.target()));
    boolean leavesNat = !NodeIps.isBehindNat(target) && !NodeIps.external(target).isEmpty()
        && agents.client().find(Node.TYPE, ObjectKey.of(transfer.source())).filter(NodeIps::isBehindNat).isPresent();
    var address = (leavesNat ? NodeIps.external(target) : NodeIps.internal(target)).stream().findFirst().orElseThrow(
        () -> new UserError("node " + transfer.target() + " has no InternalIP; start its agent with --node-ip"));
    int port = target.status().daemonEndpoints().kubeletEndpoint().port();
    return new Peer(transfer.target(), IpSyntax.text(address), port == 0 ? AGENT_PORT : port, secret.require().token());
  }
}

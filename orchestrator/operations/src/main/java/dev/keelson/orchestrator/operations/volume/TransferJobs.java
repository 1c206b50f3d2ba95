package dev.keelson.orchestrator.operations.volume;

import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.object.NodeIps;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.value.IpSyntax;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import dev.keelson.orchestrator.volume.data.Item;
import dev.keelson.orchestrator.volume.data.Job;
import dev.keelson.orchestrator.volume.data.Job.Kind;
import dev.keelson.orchestrator.volume.data.JobState;
import dev.keelson.orchestrator.volume.data.LocalStorage;
import dev.keelson.orchestrator.volume.data.Peer;
import dev.keelson.orchestrator.volume.data.Repository;
import dev.keelson.orchestrator.volume.data.Transfer;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Sends the jobs of one transfer, reports their progress, and tracks how long its agents are silent. One thread. */
final class TransferJobs {
  private static final Duration PROGRESS_PERIOD = Duration.ofSeconds(5);
  private static final int AGENT_PORT = 10_250;

  private final Agents agents;
  private final InstantSource clock;
  private final Map<String, Instant> silentSince = new HashMap<>();
  private Instant reported = Instant.EPOCH;

  TransferJobs(Agents agents, InstantSource clock) {
    this.agents = agents;
    this.clock = clock;
  }

  /** Starts or polls a job. Returns its result for the volume once it is done. */
  Optional<String> poll(TransferState state, String node, Kind kind) throws IOException, InterruptedException {
    JobState job;
    try {
      job = agents.poll(node, job(state, kind));
    } catch (Agents.Silent silent) {
      if (silentSince.computeIfAbsent(node, _ -> clock.instant()).plus(Agents.SILENCE_MAX).isBefore(clock.instant())) {
        throw silent;
      }
      report(state, "waiting for the agent of node " + node);
      return Optional.empty();
    }
    silentSince.remove(node);
    if (job.state() == JobState.State.DONE) {
      return Optional.of(job.results().getOrDefault(state.volume().name(), ""));
    }
    report(state, job.message());
    return Optional.empty();
  }

  boolean isDone(TransferState state, String node, Kind kind) throws IOException, InterruptedException {
    return poll(state, node, kind).isPresent();
  }

  /** Does not wait for an absent agent, which cleans up by itself when it sees the volume's annotation. */
  boolean isCleanedUp(TransferState state, String node, Kind kind) throws IOException, InterruptedException {
    try {
      return !agents.isUp(node) || isDone(state, node, kind);
    } catch (Agents.Silent | Agents.Outdated _) {
      return true;
    }
  }

  private void report(TransferState state, String progress) {
    var now = clock.instant();
    if (state.transfer().canAbort() && !progress.isEmpty()
        && Duration.between(reported, now).abs().compareTo(PROGRESS_PERIOD) >= 0) {
      reported = now;
      state.report(progress);
    }
  }

  private Job job(TransferState state, Kind kind) throws IOException {
    var transfer = state.transfer();
    var volume = state.volume();
    // All drivers use the same ids, so the next one joins a running copy instead of starting a second.
    var id = String.join("-", transfer.id(), transfer.phase().name(), kind.name())
        .toLowerCase(Locale.ROOT).replace('_', '-');
    boolean restores = kind == Kind.RESTORE;
    boolean streams = kind == Kind.RECEIVE || kind == Kind.SEND || kind == Kind.SEND_LAST;
    var item = new Item(volume.name(), PersistentVolumes.capacity(volume).value(), LocalStorage.isSized(volume),
        transfer.origin(), restores ? new Catalog(agents.client()).password(transfer.origin()) : "",
        transfer.snapshots());
    return new Job(id, kind, transfer.id(), List.of(item), restores ? secret(transfer).repository() : Repository.NONE,
        streams ? peer(transfer) : Peer.NONE);
  }

  TransferSecret.Content secret(Transfer transfer) throws IOException {
    var secret = new TransferSecret(agents.client(), transfer.id());
    return secret.read()
        .orElseThrow(() -> new IOException("Secret " + secret.key() + " was deleted; repeat the command"));
  }

  private Peer peer(Transfer transfer) throws IOException {
    var target = agents.client().get(Node.TYPE, ObjectKey.of(transfer.target()));
    boolean leavesNat = !NodeIps.isBehindNat(target) && !NodeIps.external(target).isEmpty()
        && agents.client().find(Node.TYPE, ObjectKey.of(transfer.source())).filter(NodeIps::isBehindNat).isPresent();
    var address = (leavesNat ? NodeIps.external(target) : NodeIps.internal(target)).stream().findFirst().orElseThrow(
        () -> new IOException("node " + transfer.target() + " has no InternalIP; start its agent with --node-ip"));
    int port = target.status().daemonEndpoints().kubeletEndpoint().port();
    return new Peer(transfer.target(), IpSyntax.text(address), port == 0 ? AGENT_PORT : port, secret(transfer).token());
  }
}

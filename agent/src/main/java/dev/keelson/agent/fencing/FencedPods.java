package dev.keelson.agent.fencing;

import dev.keelson.agent.node.LeaseWriter;
import dev.keelson.agent.node.NodeEvents;
import dev.keelson.base.worker.Call;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.fencing.Fencing;
import dev.keelson.orchestrator.fencing.FencingLease;
import dev.keelson.orchestrator.fencing.LeaseHolder;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.coordination.v1.Lease;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a fenced pod start only when the node has claimed it under its lease, and the guard covers it. Thread-safe: all
 * mutable state is in {@link GuardedPods}, which only the worker "fencing guard" touches, and in {@link LeaseHolder}.
 */
public final class FencedPods implements PodFence, LeaseWriter, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(FencedPods.class);
  /** Short enough to replace a dead guard before its watchdog resets the machine. */
  private static final Duration PERIOD = Duration.ofSeconds(1);

  private final ApiClient client;
  private final LongSupplier bootNanos;
  private final Workers workers;
  private final LeaseHolder holder = new LeaseHolder();
  private final GuardedPods guarded;
  private final Worker guardWorker;

  /** The directory must outlast the agent, but need not outlast a reboot. */
  public FencedPods(Path directory, Guard guard, ApiClient client, EventRecorder events, String nodeName,
      LongSupplier bootNanos, Workers workers) {
    this.client = client;
    this.bootNanos = bootNanos;
    this.workers = workers;
    this.guarded = new GuardedPods(directory, guard, holder, events, NodeEvents.reference(nodeName), bootNanos);
    this.guardWorker = repeatWhileAnyPod("fencing guard", PERIOD, guarded::updateGuard);
  }

  /** Continues with the pods of the previous agent. Call it first. */
  public void resume(boolean nodeHasPods) throws IOException {
    guardWorker.start();
    onGuardWorker(() -> guarded.resume(nodeHasPods));
    guardWorker.post(() -> guarded.onFirstPod(guardWorker::wake));
  }

  /**
   * Renews the lease and claims the pods while the node has fenced pods, until the result is closed. Each has its own
   * worker, because a slow webhook must not delay a renewal, nor a dead server the guard's restart.
   */
  public AutoCloseable keepLease(Runnable renewLease) {
    var renewals = repeatWhileAnyPod("fencing lease", Fencing.RENEWAL_PERIOD, renewLease);
    var claims = repeatWhileAnyPod("fencing claims", PERIOD, this::claimAll);
    guardWorker.post(() -> guarded.onFirstPod(() -> List.of(renewals, claims).forEach(Worker::wake)));
    renewals.start();
    claims.start();
    return () -> List.of(renewals, claims).forEach(Worker::cancel);
  }

  private Worker repeatWhileAnyPod(String name, Duration pause, Runnable step) {
    return workers.named(name).retryAfter(pause).build(() -> {
      if (guarded.status().pods().isEmpty()) {
        return Next.idle();
      }
      step.run();
      return Next.after(pause);
    });
  }

  /** Guards the fenced pods that an agent without fencing has started. This restarts them once. */
  public void adopt(List<Pod> all, Function<Pod, Path> cgroups) throws IOException {
    var running = all.stream().filter(Fencing::isRequested).map(pod -> fenced(pod, cgroups.apply(pod)))
        .filter(pod -> Files.exists(pod.cgroup())).toList();
    onGuardWorker(() -> guarded.adopt(running));
  }

  @Override
  public Lease write(Lease renewal, UnaryOperator<Lease> request) {
    if (guarded.status().enforced()) {
      FencingLease.markEnforced(renewal);
    }
    long sent = bootNanos.getAsLong();
    var stored = request.apply(renewal);
    holder.recordRenewal(stored, sent, bootNanos.getAsLong());
    return stored;
  }

  @Override
  public void require(Pod pod, Path cgroup) throws FencingFailure {
    if (!Fencing.isRequested(pod)) {
      return;
    }
    try {
      var refusal = claim(onGuardWorker(() -> guarded.retain(fenced(pod, cgroup))));
      // Read first, so that the guard gets this deadline or a later one.
      long deadline = holder.deadline(pod.uid()).orElse(0);
      var problem = onGuardWorker(guarded::updateGuard);
      if (problem.isPresent()) {
        throw new IOException(problem.get());
      }
      if (deadline <= bootNanos.getAsLong()) {
        throw new FencingFailure(FencingFailure.NO_LEASE, "The pod starts when its node holds a lease for it from a"
            + " majority of the servers" + refusal.map(cause -> ": " + cause).orElse(""));
      }
    } catch (IOException failed) {
      throw new FencingFailure(FencingFailure.NO_GUARD, "This node cannot enforce fencing: " + failed.getMessage());
    }
  }

  @Override
  public void release(String uid) {
    guardWorker.post(() -> guarded.release(uid));
  }

  /** Stops the worker. The guard's process keeps running. */
  @Override
  public void close() {
    guardWorker.cancel();
  }

  private static FencedPod fenced(Pod pod, Path cgroup) {
    return new FencedPod(pod.uid(), ObjectKey.of(pod), cgroup);
  }

  private <T> T onGuardWorker(Call<T, IOException> call) throws IOException {
    try {
      return guardWorker.call(call);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", interrupted);
    } catch (CancellationException closed) {
      throw new IOException("the agent is exiting", closed);
    }
  }

  /** Claims all pods. Sends requests only after a start of the agent, or a gap in the lease. */
  private void claimAll() {
    guarded.status().pods().forEach(pod -> claim(pod)
        .ifPresent(cause -> LOG.debug("Failed to claim fenced pod {}; will retry: {}", pod.key(), cause)));
  }

  /** Returns why the request failed, if it did. */
  private Optional<String> claim(FencedPod pod) {
    try {
      holder.claim(pod.uid(), bootNanos.getAsLong()).ifPresent(claim ->
          holder.recordClaim(claim, client.patch(Pod.TYPE, pod.key(), Patch.strategic(claim.patch()).status())));
      return Optional.empty();
    } catch (Refusal | Unreachable failed) {
      return Optional.of(String.valueOf(failed.getMessage()));
    }
  }
}

package dev.keelson.agent.fencing;

import dev.keelson.agent.cgroup.PodCgroups;
import dev.keelson.agent.node.LeaseWriter;
import dev.keelson.agent.node.NodeEvents;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.fencing.Fencing;
import dev.keelson.orchestrator.fencing.FencingLease;
import dev.keelson.orchestrator.fencing.LeaseHolder;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.coordination.v1.Lease;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The fenced pods of a node: claims them under the node's lease, and passes their deadlines to the guard. */
public final class FencedPods implements PodFence, LeaseWriter {
  private static final Logger LOG = LoggerFactory.getLogger(FencedPods.class);

  private final Path directory;
  private final Guard guard;
  private final ApiClient client;
  private final EventRecorder events;
  private final Node node;
  private final LongSupplier bootNanos;
  private final LeaseHolder holder = new LeaseHolder();

  /** By uid. Changed under the lock, and read without it, so that no renewal waits for the guard. */
  private final Map<String, FencedPod> pods = new ConcurrentHashMap<>();

  /** The uids of the pods that may still get a cgroup. */
  private final Set<String> wanted = ConcurrentHashMap.newKeySet();

  private volatile boolean knowsAllPods;
  private volatile Optional<String> guardProblem = Optional.empty();
  private boolean guardRuns;
  private boolean expired;

  /** The directory must outlast the agent, but need not outlast a reboot. */
  public FencedPods(Path directory, Guard guard, ApiClient client, EventRecorder events, String nodeName,
      LongSupplier bootNanos) {
    this.directory = directory;
    this.guard = guard;
    this.client = client;
    this.events = events;
    this.node = NodeEvents.reference(nodeName);
    this.bootNanos = bootNanos;
  }

  /** Continues with the pods of the previous agent. One that has left no directory did not support fencing. */
  public synchronized void resume(boolean nodeHasPods) throws IOException {
    FencedPod.readAll(directory).forEach(pod -> pods.put(pod.uid(), pod));
    guardRuns = !pods.isEmpty();
    updateGuard();
    knowsAllPods = !nodeHasPods || Files.isDirectory(directory);
  }

  /** Covers those of the node's pods that an agent without fencing has started, which restarts them once. */
  public synchronized void adopt(List<Pod> all, Function<Pod, Path> cgroups) throws IOException {
    for (var pod : all) {
      if (Fencing.isRequested(pod) && Files.exists(cgroups.apply(pod))) {
        add(pod, cgroups.apply(pod));
      }
    }
    Files.createDirectories(directory);
    updateGuard();
    knowsAllPods = true;
  }

  @Override
  public Lease write(Lease renewal, UnaryOperator<Lease> request) {
    if (knowsAllPods && guard.isInstalled() && guardProblem.isEmpty()) {
      FencingLease.promise(renewal);
    }
    long sent = bootNanos.getAsLong();
    var stored = request.apply(renewal);
    holder.renewed(stored, sent, bootNanos.getAsLong());
    return stored;
  }

  @Override
  public void require(Pod pod, Path cgroup) throws FencingFailure {
    if (!Fencing.isRequested(pod)) {
      return;
    }
    wanted.add(pod.uid());
    try {
      var refusal = claim(add(pod, cgroup));
      // Read first, so that the guard gets this deadline or a later one.
      long deadline = deadline(pod.uid());
      var problem = updateGuard();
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
    wanted.remove(uid);
  }

  private synchronized FencedPod add(Pod pod, Path cgroup) throws IOException {
    var fenced = new FencedPod(pod.uid(), new ObjectKey(pod.namespace(), pod.name()), cgroup);
    if (!fenced.equals(pods.get(pod.uid()))) {
      fenced.write(directory);
      pods.put(pod.uid(), fenced);
      notifyAll();
    }
    return fenced;
  }

  /** Blocks while the node has no fenced pod. */
  void awaitAny() throws InterruptedException {
    if (pods.isEmpty()) {
      synchronized (this) {
        while (pods.isEmpty()) {
          wait();
        }
      }
    }
  }

  /** Sends requests only after a start of the agent, or a gap in the lease. */
  void claimAll() {
    pods.values().forEach(pod -> claim(pod)
        .ifPresent(cause -> LOG.debug("Failed to claim fenced pod {}; will retry: {}", pod.key(), cause)));
  }

  /** Returns why the request failed, if it did. */
  private Optional<String> claim(FencedPod pod) {
    try {
      holder.claim(pod.uid(), bootNanos.getAsLong()).ifPresent(claim ->
          holder.claimed(claim, client.patch(Pod.TYPE, pod.key(), Patch.strategic(claim.patch()).status())));
      return Optional.empty();
    } catch (Refusal | Unreachable failed) {
      return Optional.of(String.valueOf(failed.getMessage()));
    }
  }

  private long deadline(String uid) {
    return holder.deadline(uid).orElse(0);
  }

  /** Returns why the guard has not confirmed the current deadlines, if it has not. */
  synchronized Optional<String> updateGuard() {
    pods.values().removeIf(this::forgetIfOver);
    holder.retain(pods.keySet());
    var deadlines = new HashMap<Path, Long>();
    pods.values().forEach(pod -> deadlines.put(pod.cgroup(), deadline(pod.uid())));
    try {
      if (guard.cover(deadlines) && guardRuns) {
        report(EventType.WARNING, "FencingGuardRestarted", "The fencing guard had exited, and was started again");
      }
      guardRuns = !pods.isEmpty();
      guardProblem = Optional.empty();
    } catch (IOException failed) {
      guardFailed(String.valueOf(failed.getMessage()));
    }
    deadlines.values().stream().filter(deadline -> deadline > 0).findAny().ifPresent(this::reportExpiry);
    return guardProblem;
  }

  private boolean forgetIfOver(FencedPod pod) {
    if (wanted.contains(pod.uid()) || !Files.notExists(pod.cgroup())) {
      return false;
    }
    try {
      pod.delete(directory);
    } catch (IOException failed) {
      LOG.warn("Failed to delete the record of fenced pod {}: {}", pod.key(), failed.toString());
    }
    return true;
  }

  /** The servers may still rely on the last renewal, so the agent stands in for the guard. */
  private void guardFailed(String cause) {
    boolean first = guardProblem.isEmpty();
    guardProblem = Optional.of(cause).filter(_ -> !pods.isEmpty());
    if (Thread.currentThread().isInterrupted()) {
      return; // The agent is exiting, and has cancelled its own request.
    }
    for (var pod : pods.values()) {
      try {
        if (deadline(pod.uid()) <= bootNanos.getAsLong()) {
          PodCgroups.kill(pod.cgroup());
        }
      } catch (IOException failed) {
        LOG.error("Failed to kill fenced pod {}; will retry: {}", pod.key(), failed.toString());
      }
    }
    if (first) {
      report(EventType.WARNING, "FencingGuardFailed", "Fenced pods cannot run on this node: " + cause);
    }
  }

  private void reportExpiry(long deadline) {
    boolean before = expired;
    expired = deadline <= bootNanos.getAsLong();
    if (expired && !before) {
      report(EventType.WARNING, "FencingLeaseExpired",
          "The node has killed its fenced pods, because it could not renew its lease for " + Fencing.LEASE.toSeconds()
              + " s");
    } else if (before && !expired) {
      report(EventType.NORMAL, "FencingLeaseRenewed", "The node holds its lease again, and starts its fenced pods");
    }
  }

  private void report(EventType type, String reason, String message) {
    events.record(node, type, reason, message);
    LOG.info("{}", message);
  }
}

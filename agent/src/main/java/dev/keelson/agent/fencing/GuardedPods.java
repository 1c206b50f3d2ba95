package dev.keelson.agent.fencing;

import dev.keelson.agent.cgroup.PodCgroups;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.fencing.Fencing;
import dev.keelson.orchestrator.fencing.LeaseHolder;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the fenced pods of a node, and passes their deadlines to the guard. The worker "fencing guard" owns all
 * fields; {@link #status} is for any thread.
 */
final class GuardedPods {
  private static final Logger LOG = LoggerFactory.getLogger(GuardedPods.class);

  private final Path directory;
  private final Guard guard;
  private final LeaseHolder holder;
  private final EventRecorder events;
  private final Node node;
  private final LongSupplier bootNanos;

  /** The fenced pods by UID. */
  private final Map<String, FencedPod> pods = new HashMap<>();
  /** The uids of the pods that may still get a cgroup. */
  private final Set<String> retained = new HashSet<>();
  private final List<Runnable> onFirstPod = new ArrayList<>();
  private boolean knowsAllPods;
  private Optional<String> guardProblem = Optional.empty();
  private boolean guardRuns;
  private boolean expired;

  /** Other threads read this copy, so that no renewal waits for the guard. */
  private volatile Status status = new Status(List.of(), false);

  /**
   * A snapshot for other threads.
   *
   * @param enforced whether the node may promise the servers that it stops all its fenced pods in time
   */
  record Status(List<FencedPod> pods, boolean enforced) {}

  GuardedPods(Path directory, Guard guard, LeaseHolder holder, EventRecorder events, Node node,
      LongSupplier bootNanos) {
    this.directory = directory;
    this.guard = guard;
    this.holder = holder;
    this.events = events;
    this.node = node;
    this.bootNanos = bootNanos;
  }

  Status status() {
    return status;
  }

  /** Runs the action now, and whenever the node goes from no fenced pods to one. */
  void onFirstPod(Runnable action) {
    onFirstPod.add(action);
    action.run();
  }

  /** Restores the recorded pods. Without the directory, the previous agent had no fencing, so its pods are unknown. */
  Optional<String> resume(boolean nodeHasPods) throws IOException {
    FencedPod.readAll(directory).forEach(pod -> pods.put(pod.uid(), pod));
    guardRuns = !pods.isEmpty();
    knowsAllPods = !nodeHasPods || Files.isDirectory(directory);
    return updateGuard();
  }

  Optional<String> adopt(List<FencedPod> running) throws IOException {
    for (var pod : running) {
      add(pod);
    }
    Files.createDirectories(directory);
    knowsAllPods = true;
    return updateGuard();
  }

  /** Keeps the pod until {@link #release}, even while it has no cgroup. */
  FencedPod retain(FencedPod pod) throws IOException {
    retained.add(pod.uid());
    add(pod);
    return pod;
  }

  void release(String uid) {
    retained.remove(uid);
  }

  private void add(FencedPod pod) throws IOException {
    if (!pod.equals(pods.get(pod.uid()))) {
      pod.write(directory);
      boolean first = pods.isEmpty();
      pods.put(pod.uid(), pod);
      status = new Status(List.copyOf(pods.values()), status.enforced());
      if (first) {
        onFirstPod.forEach(Runnable::run);
      }
    }
  }

  /** Returns zero if the pod is not claimed. */
  private long deadline(FencedPod pod) {
    return holder.deadline(pod.uid()).orElse(0);
  }

  /** Returns why the guard has not confirmed the current deadlines, if it has not. */
  Optional<String> updateGuard() {
    pods.values().removeIf(this::forgetIfFinished);
    holder.retain(pods.keySet());
    var deadlines = new HashMap<Path, Long>();
    pods.values().forEach(pod -> deadlines.put(pod.cgroup(), deadline(pod)));
    try {
      if (guard.setDeadlines(deadlines) && guardRuns) {
        report(EventType.WARNING, "FencingGuardRestarted", "The fencing guard had exited, and was started again");
      }
      guardRuns = !pods.isEmpty();
      setGuardProblem(Optional.empty());
    } catch (IOException failed) {
      guardFailed(String.valueOf(failed.getMessage()));
    }
    deadlines.values().stream().filter(deadline -> deadline > 0).findAny().ifPresent(this::reportExpiry);
    return guardProblem;
  }

  private void setGuardProblem(Optional<String> problem) {
    guardProblem = problem;
    status = new Status(List.copyOf(pods.values()), knowsAllPods && guard.isInstalled() && problem.isEmpty());
  }

  private boolean forgetIfFinished(FencedPod pod) {
    if (retained.contains(pod.uid()) || !Files.notExists(pod.cgroup())) {
      return false;
    }
    try {
      pod.delete(directory);
    } catch (IOException failed) {
      LOG.warn("Failed to delete the record of fenced pod {}: {}", pod.key(), failed.toString());
    }
    return true;
  }

  /** Kills expired pods in place of the guard, because the servers may still rely on the last renewal. */
  private void guardFailed(String cause) {
    boolean first = guardProblem.isEmpty();
    setGuardProblem(Optional.of(cause).filter(_ -> !pods.isEmpty()));
    if (Thread.currentThread().isInterrupted()) {
      return; // The agent is exiting, and has cancelled its own request.
    }
    for (var pod : pods.values()) {
      try {
        if (deadline(pod) <= bootNanos.getAsLong()) {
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

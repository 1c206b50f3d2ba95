package dev.keelson.agent.runtime;

import dev.keelson.agent.pod.Signal;
import dev.keelson.agent.runtime.container.Inventory;
import dev.keelson.agent.runtime.cri.Cri;
import dev.keelson.agent.runtime.cri.CriFailure;
import dev.keelson.base.worker.Threads;
import dev.keelson.base.worker.Wait;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stops the pods of a node whose machine is shutting down. Thread-safe; all methods block. */
public record PodShutdown(PodNode node, Cri cri) {
  private static final Logger LOG = LoggerFactory.getLogger(PodShutdown.class);
  private static final Duration POLL = Duration.ofMillis(100);
  /** After a hook that uses up the grace period, a container still gets two seconds, and then has to be killed. */
  public static final Duration KILL_TIMEOUT = Duration.ofSeconds(5);
  public static final Duration REMOVAL_TIMEOUT = Duration.ofSeconds(15);

  /** Stops the selected pods at the same time. Returns when they have stopped, or their time is over. */
  public void stop(Predicate<Pod> selected, Duration graceMax) throws InterruptedException {
    var signalled = new HashSet<String>();
    var polls = Wait.forever().every(POLL).start();
    while (!signalPods(selected, signalled, graceMax.minus(POLL.multipliedBy(polls.failures())))) {
      polls.awaitNext();
    }
  }

  /** Signals the selected pods that have no signal yet. Returns whether all have stopped, or their time is over. */
  private boolean signalPods(Predicate<Pod> selected, Set<String> signalled, Duration left) {
    // An agent that has just started may still be learning of its pods.
    var signal = new Signal.NodeShutdown(left.isNegative() ? Duration.ZERO : left);
    List<String> running = node.callOnLoop(lifecycle -> {
      var pods = lifecycle.pods().stream().filter(pod -> selected.test(pod.pod())).toList();
      pods.stream().filter(pod -> signalled.add(pod.uid())).forEach(pod -> lifecycle.handle(pod, signal));
      return pods.stream().filter(pod -> pod.run().hasProcesses()).map(pod -> pod.run().spec().name()).toList();
    });
    if (!running.isEmpty() && left.plus(KILL_TIMEOUT).isNegative()) {
      LOG.warn("These pods did not stop within the shutdown grace period: {}", String.join(", ", running));
      return true;
    }
    return running.isEmpty();
  }

  /** Returns the pods that a shutdown has stopped, until they are removed from the API. */
  public List<Pod> stopped() {
    return node.callOnLoop(lifecycle -> lifecycle.pods().stream().filter(pod -> pod.run().isStopped())
        .map(RuntimePod::pod).toList());
  }

  /** Removes all sandboxes, so that no shim delays the shutdown and no pod IP stays reserved. Volumes stay. */
  public void removeSandboxes() throws InterruptedException {
    var uids = node.callOnLoop(lifecycle -> lifecycle.pods().stream().map(RuntimePod::uid).toList());
    var removal = Threads.start("sandbox removal", () -> {
      try {
        var threads = cri.sandboxes().list().stream().filter(sandbox -> uids.contains(Inventory.podUid(sandbox)))
            .map(sandbox -> Threads.start("sandbox removal", () -> remove(sandbox.getId()))).toList();
        for (var thread : threads) {
          thread.join();
        }
      } catch (CriFailure failed) {
        LOG.warn("Failed to list the pod sandboxes: {}", failed.text());
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
      }
    });
    if (!removal.join(REMOVAL_TIMEOUT)) {
      LOG.warn("The container runtime did not remove the pod sandboxes within {} s", REMOVAL_TIMEOUT.toSeconds());
    }
  }

  private void remove(String id) {
    try {
      cri.sandboxes().stop(id);
      cri.sandboxes().remove(id);
    } catch (CriFailure failed) {
      LOG.warn("Failed to remove the pod sandbox {}: {}", id, failed.text());
    }
  }
}

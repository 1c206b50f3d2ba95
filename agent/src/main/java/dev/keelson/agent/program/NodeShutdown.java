package dev.keelson.agent.program;

import dev.keelson.agent.admission.PodPriority;
import dev.keelson.agent.fencing.FencedHandover;
import dev.keelson.agent.node.readiness.Readiness;
import dev.keelson.agent.pod.lifecycle.StatusWriter;
import dev.keelson.agent.runtime.PodShutdown;
import dev.keelson.agent.volume.replica.ReplicatedVolumes;
import dev.keelson.base.worker.Wait;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the steps of a graceful node shutdown, on a thread that the shutdown hook waits for.
 *
 * @param stored the node's object as the API has it
 */
record NodeShutdown(PodShutdown pods, Readiness readiness, StatusWriter reports, Supplier<Optional<Node>> stored,
    FencedHandover handover, ReplicatedVolumes volumes) {
  private static final Logger LOG = LoggerFactory.getLogger(NodeShutdown.class);
  private static final Duration RELEASE_PERIOD = Duration.ofMillis(200);
  /** Short, because the API servers may be shutting down too. */
  private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(5);
  private static final Wait REPORT_WAIT = Wait.atMost(REPORT_TIMEOUT).every(Duration.ofMillis(50));

  /** Returns the longest time that {@link #run} takes. */
  static Duration limit(LifecycleFlags.GracePeriods periods) {
    return periods.ordinary().plus(periods.critical()).plus(PodShutdown.KILL_TIMEOUT.multipliedBy(2))
        .plus(PodShutdown.REMOVAL_TIMEOUT).plus(REPORT_TIMEOUT.multipliedBy(3))
        .plus(ReplicatedVolumes.SHUTDOWN_TIMEOUT);
  }

  void run(LifecycleFlags.GracePeriods periods) throws InterruptedException {
    LOG.info("The machine is shutting down; stopping ordinary pods within {} s, then critical pods within {} s",
        periods.ordinary().toSeconds(), periods.critical().toSeconds());
    readiness.shuttingDown();
    // Runs in parallel to the stops, so that neither a slow pod nor an unreachable API delays the other.
    var releases = Workers.SYSTEM.named("fenced handover")
        .repeat(RELEASE_PERIOD, () -> pods.stopped().forEach(handover::release));
    try {
      pods.stop(pod -> !PodPriority.isCritical(pod), periods.ordinary());
      awaitHandover(); // The drivers that unmount the volumes are critical pods.
      pods.stop(_ -> true, periods.critical());
      awaitHandover();
    } finally {
      releases.cancel();
    }
    pods.removeSandboxes();
    volumes.shutDown();
    REPORT_WAIT.until(() -> reports.areWritten() && !isReadyInApi());
    LOG.info("Finished the graceful node shutdown");
  }

  private void awaitHandover() throws InterruptedException {
    REPORT_WAIT.until(() -> pods.stopped().stream().noneMatch(handover::shouldMove));
  }

  private boolean isReadyInApi() {
    return stored.get().filter(node -> node.status().isTrue("Ready")).isPresent();
  }
}

package dev.keelson.agent.program;

import dev.keelson.agent.admission.PodPriority;
import dev.keelson.agent.node.readiness.Readiness;
import dev.keelson.agent.pod.lifecycle.Reports;
import dev.keelson.agent.runtime.PodShutdown;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The steps of a graceful node shutdown.
 *
 * @param stored the node's object as the API has it
 */
record NodeShutdown(PodShutdown pods, Readiness readiness, Reports reports, Supplier<Optional<Node>> stored) {
  private static final Logger LOG = LoggerFactory.getLogger(NodeShutdown.class);
  private static final Duration POLL = Duration.ofMillis(50);
  /** Short, because the API servers may be shutting down too. */
  private static final Duration REPORT_MAX = Duration.ofSeconds(5);

  /** The longest time that {@link #run} takes. */
  static Duration limit(LifeFlags.GracePeriods periods) {
    return periods.ordinary().plus(periods.critical()).plus(PodShutdown.KILL_MAX.multipliedBy(2))
        .plus(PodShutdown.REMOVAL_MAX).plus(REPORT_MAX);
  }

  void run(LifeFlags.GracePeriods periods) throws InterruptedException {
    LOG.info("The machine is shutting down; stopping ordinary pods within {} s, then critical pods within {} s",
        periods.ordinary().toSeconds(), periods.critical().toSeconds());
    readiness.shuttingDown();
    pods.stop(pod -> !PodPriority.isCritical(pod), periods.ordinary());
    pods.stop(_ -> true, periods.critical());
    pods.removeSandboxes();
    for (long i = 0; i < REPORT_MAX.dividedBy(POLL) && (!reports.areWritten() || isReadyInApi()); i++) {
      Thread.sleep(POLL);
    }
    LOG.info("Finished the graceful node shutdown");
  }

  private boolean isReadyInApi() {
    return stored.get().filter(node -> node.status().isTrue("Ready")).isPresent();
  }
}

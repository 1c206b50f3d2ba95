package dev.keelson.orchestrator.controller.daemon;

import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.controller.pods.Expectations;
import dev.keelson.orchestrator.controller.pods.PodWriter;
import dev.keelson.orchestrator.controller.pods.SlowStart;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.apps.v1.DaemonSet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Creates and deletes the pods of a daemon set as the plans say. The controller's workers share one instance. */
final class DaemonActions {
  /** The same limit as in Kubernetes. Further changes wait for the next pass. */
  private static final int CHANGES_PER_PASS_MAX = 250;

  private final PodWriter pods;
  private final EventRecorder events;
  private final Expectations expectations;
  private final FailedPodBackoff failures;
  private final SlowStart slowStart;

  /**
   * The result of a pass.
   *
   * @param changes the number of pods created or deleted
   * @param failure the error that stopped the pass
   * @param pause the delay until the next failed pod may be replaced
   */
  record SyncResult(int changes, Optional<RuntimeException> failure, Optional<Duration> pause) {}

  DaemonActions(PodWriter pods, EventRecorder events, Expectations expectations, FailedPodBackoff failures,
      SlowStart slowStart) {
    this.slowStart = slowStart;
    this.pods = pods;
    this.events = events;
    this.expectations = expectations;
    this.failures = failures;
  }

  /** Deletes superfluous pods and creates missing ones. If there are none, continues the rolling update. */
  SyncResult execute(DaemonSnapshot fleet) {
    var plan = DaemonPlan.of(fleet);
    var deletions = new ArrayList<>(plan.deletions());
    var pause = Optional.<Duration>empty();
    for (var pod : plan.ended()) {
      var backoff = pod.hasFailed() ? backoffLeft(fleet, pod) : Duration.ZERO;
      if (backoff.isPositive()) {
        deletions.remove(pod);
        pause = Stream.concat(pause.stream(), Stream.of(backoff)).min(Duration::compareTo);
      } else {
        recordEvent(fleet.set(), pod);
      }
    }
    if (!plan.creations().isEmpty() || !deletions.isEmpty()) {
      return applyChanges(fleet, plan.creations(), deletions, pause);
    }
    var rollout = RolloutPlan.of(fleet);
    return applyChanges(fleet, rollout.creations(), rollout.deletions(), pause);
  }

  private Duration backoffLeft(DaemonSnapshot fleet, DaemonPod pod) {
    return failures.delayOrRecordFailure(ObjectKey.of(fleet.set()), pod.node(), fleet.now());
  }

  private void recordEvent(DaemonSet set, DaemonPod pod) {
    var path = pod.object().namespace() + "/" + pod.name();
    if (pod.hasFailed()) {
      events.record(set, EventType.WARNING, "FailedDaemonPod",
          "Found failed daemon pod %s on node %s, will try to kill it".formatted(path, pod.node()));
    } else {
      events.record(set, EventType.NORMAL, "SucceededDaemonPod",
          "Found succeeded daemon pod %s on node %s, will try to delete it".formatted(path, pod.node()));
    }
  }

  private SyncResult applyChanges(DaemonSnapshot fleet, List<String> nodes, List<DaemonPod> surplus,
      Optional<Duration> pause) {
    var set = fleet.set();
    var key = ObjectKey.of(set);
    var deletions = slowStart.run(surplus.stream().limit(CHANGES_PER_PASS_MAX).<Runnable>map(pod -> () -> {
      pods.delete(pod.object(), set);
      expectations.expectDeletion(key, pod.object());
    }).toList());
    var creations = slowStart.run(nodes.stream().limit(CHANGES_PER_PASS_MAX).<Runnable>map(node -> () ->
        expectations.expectCreation(key, pods.create(DaemonPodFactory.pod(set, node, fleet.hash()), set))).toList());
    return new SyncResult(deletions.successes() + creations.successes(),
        deletions.failure().or(creations::failure).filter(failure -> !PodWriter.isTerminatingNamespace(failure)),
        pause);
  }
}

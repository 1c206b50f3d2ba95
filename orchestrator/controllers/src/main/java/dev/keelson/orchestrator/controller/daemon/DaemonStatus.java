package dev.keelson.orchestrator.controller.daemon;

import dev.keelson.orchestrator.controller.pods.Pods;
import dev.keelson.orchestrator.types.apps.v1.DaemonSetStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Computes the status of a daemon set. If a node has several pods, the oldest counts. */
final class DaemonStatus {
  private DaemonStatus() {}

  /** Computes the status. {@code observedGeneration} advances only once the cache shows earlier writes. */
  static DaemonSetStatus of(DaemonSnapshot fleet, boolean caughtUp, int collisions) {
    var oldest = fleet.nodes().entrySet().stream()
        .filter(node -> node.getValue().shouldRun())
        .flatMap(node -> fleet.podsOn(node.getKey()).stream().limit(1))
        .toList();
    int available = (int) oldest.stream().filter(pod -> pod.isReady() && fleet.isAvailable(pod)).count();
    int updated = (int) oldest.stream().filter(pod -> pod.hasRevision(fleet.hash())).count();
    var old = fleet.set().status();
    var status = DaemonSetStatus.empty()
        .setCurrentNumberScheduled(oldest.size())
        .setNumberMisscheduled(misscheduled(fleet))
        .setDesiredNumberScheduled(fleet.desired())
        .setNumberReady((int) oldest.stream().filter(DaemonPod::isReady).count())
        .setObservedGeneration(caughtUp ? fleet.set().metadata().generation() : old.observedGeneration())
        .setUpdatedNumberScheduled(updated)
        .setNumberAvailable(available)
        .setNumberUnavailable(fleet.desired() - available);
    if (collisions > 0 || old.hasCollisionCount()) {
      status.setCollisionCount(collisions);
    }
    return status.setConditions(old.copy().conditions()).omitEmpty();
  }

  private static int misscheduled(DaemonSnapshot fleet) {
    return (int) fleet.nodes().entrySet().stream()
        .filter(node -> !node.getValue().shouldRun() && !fleet.podsOn(node.getKey()).isEmpty())
        .count();
  }

  /** Returns the delay until the next ready pod becomes available. */
  static Optional<Duration> untilAvailable(DaemonSnapshot fleet) {
    return fleet.pods().values().stream().flatMap(List::stream)
        .flatMap(pod -> Pods.untilAvailable(pod.object(), fleet.set().spec().minReadySeconds(), fleet.now()).stream())
        .min(Duration::compareTo);
  }
}

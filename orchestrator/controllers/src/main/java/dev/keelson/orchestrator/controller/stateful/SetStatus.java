package dev.keelson.orchestrator.controller.stateful;

import dev.keelson.orchestrator.controller.pods.Pods;
import dev.keelson.orchestrator.types.apps.v1.StatefulSetStatus;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/** Computes the status of a stateful set. */
final class SetStatus {
  private SetStatus() {}

  static StatefulSetStatus of(SetPlan.Observed observed, int collisions) {
    var set = observed.set();
    int wanted = StatefulSets.replicas(set);
    int replicas = observed.pods().size();
    int ready = count(observed, SetPod::isRunningAndReady);
    int updated = count(observed, pod -> !pod.isTerminating() && pod.revision().equals(observed.update()));
    int current = count(observed, pod -> !pod.isTerminating() && pod.revision().equals(observed.current()));
    boolean complete = !StatefulSets.updatesOnDelete(set) && updated == wanted && ready == wanted && replicas == wanted;
    return StatefulSetStatus.empty()
        .setObservedGeneration(set.metadata().generation())
        .setReplicas(replicas)
        .setReadyReplicas(ready)
        .setCurrentReplicas(complete ? updated : current)
        .setUpdatedReplicas(updated)
        .setCurrentRevision(complete ? observed.update() : observed.current())
        .setUpdateRevision(observed.update())
        .setCollisionCount(collisions)
        .setAvailableReplicas(count(observed, observed::isAvailable))
        .setConditions(set.status().copy().conditions())
        .omitEmpty();
  }

  private static int count(SetPlan.Observed observed, Predicate<SetPod> kind) {
    return (int) observed.pods().values().stream().filter(kind).count();
  }

  /** Returns the delay until the next ready pod becomes available. */
  static Optional<Duration> untilAvailable(SetPlan.Observed observed) {
    return observed.pods().values().stream()
        .flatMap(pod ->
            Pods.untilAvailable(pod.object(), observed.set().spec().minReadySeconds(), observed.now()).stream())
        .min(Duration::compareTo);
  }
}

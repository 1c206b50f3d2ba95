package dev.keelson.orchestrator.operations.diagnosis.workload;

import dev.keelson.orchestrator.operations.diagnosis.finding.References;
import dev.keelson.orchestrator.types.apps.v1.Deployment;
import dev.keelson.orchestrator.types.apps.v1.ReplicaSet;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;

/** Estimates when a pod's problem began. Later changes, such as scaling a broken workload, are not blamed for it. */
final class ProblemStart {
  /** The longest delay between two restarts. */
  private static final Duration BACK_OFF_MAX = Duration.ofMinutes(5);
  /** Marks a ReplicaSet that is older than its rollout, as after a rollback. */
  private static final String REVISION_HISTORY = "deployment.kubernetes.io/revision-history";

  private ProblemStart() {}

  static Instant of(ExaminedPod examined) {
    return stoppedWorking(examined).or(() -> failedRollout(examined))
        .orElseGet(() -> References.creationTime(examined.pod()));
  }

  /** When a pod stopped working. Empty if it never worked. */
  private static Optional<Instant> stoppedWorking(ExaminedPod examined) {
    var pod = examined.pod();
    var started = pod.status().startTime().orElseGet(() -> References.creationTime(pod));
    var exited = examined.containers().stream().filter(each -> each.lastExit().isPresent() && !each.isComplete())
        .max(Comparator.comparing(ExaminedContainer::exitedAt));
    if (exited.isEmpty() || Crashes.hasRecovered(exited.get())) {
      return Optional.of(examined.unreadySince()).filter(started.plusSeconds(1)::isBefore);
    }
    // The Ready condition changes at each restart, so it does not tell when the restarts began.
    var container = exited.get();
    boolean edited = pod.metadata().generation() > 1;
    int earlierExits = edited || !Crashes.isShortLived(container) ? 0 : container.status().restartCount();
    var first = container.latestEvent("BackOff", "restarting").map(Timestamps::firstSeen)
        .orElseGet(() -> container.exitedAt().minus(BACK_OFF_MAX.multipliedBy(earlierExits)));
    return Optional.of(first).filter(time -> edited || time.isAfter(started.plus(BACK_OFF_MAX)));
  }

  /** The start of a rollout that has no ready pod. Its first pods may have been replaced since. */
  private static Optional<Instant> failedRollout(ExaminedPod examined) {
    var owner = examined.owner();
    if (!owner.is(Deployment.TYPE)) {
      return Optional.empty();
    }
    var facts = examined.facts();
    return facts.find(Deployment.TYPE, owner.namespace(), owner.name())
        .flatMap(deployment -> deployment.status().condition("Progressing"))
        .filter(progress -> !progress.reason().equals("NewReplicaSetAvailable"))
        .flatMap(_ -> facts.find(ReplicaSet.TYPE, owner.namespace(), References.controller(examined.pod()).name()))
        .filter(set -> set.status().readyReplicas() == 0 && set.annotation(REVISION_HISTORY).isEmpty())
        .map(References::creationTime);
  }
}

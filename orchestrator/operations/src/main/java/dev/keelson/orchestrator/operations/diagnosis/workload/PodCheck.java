package dev.keelson.orchestrator.operations.diagnosis.workload;

import dev.keelson.orchestrator.operations.diagnosis.finding.Facts;
import dev.keelson.orchestrator.operations.diagnosis.finding.Finding;
import dev.keelson.orchestrator.operations.diagnosis.finding.References;
import dev.keelson.orchestrator.pod.Containers;
import dev.keelson.orchestrator.pod.PodPhases;
import dev.keelson.orchestrator.types.batch.v1.Job;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodPhase;
import dev.keelson.orchestrator.types.core.v1.RestartPolicy;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/** Decides which problems of a pod are reported. */
final class PodCheck {
  private static final Set<String> WORKLOADS =
      Set.of("ReplicaSet", "StatefulSet", "DaemonSet", "ReplicationController", "Job");

  private PodCheck() {}

  static boolean concerns(Pod pod) {
    var status = pod.status();
    return pod.isDeleting() || (status.phase() != PodPhase.SUCCEEDED && (!status.isTrue("Ready")
        || Containers.statuses(status).stream().anyMatch(each -> each.restartCount() > 0)
        || !ownNeeds(pod).isEmpty()));
  }

  static List<Finding> examine(Pod pod, Facts facts) {
    if (pod.isDeleting()) {
      // Once the node is done, only finalizers remain, which have their own check.
      boolean finalizing = !pod.metadata().finalizers().isEmpty() && PodPhases.isForceDeleted(pod);
      return finalizing ? List.of() : terminating(pod, facts);
    }
    if (pod.status().phase() == PodPhase.FAILED && hasWorkload(pod)) {
      return evictedOrRejected(pod, facts);
    }
    var causes = PodCauses.of(pod, facts);
    return !causes.isEmpty() ? causes : Dependencies.findMissing(ownNeeds(pod), facts, "").map(lack -> {
      var examined = ExaminedPod.of(pod, facts);
      return lack.blamedFor(lack.warning(examined.owner(), examined.whereToEdit()));
    }).toList();
  }

  private static boolean hasWorkload(Pod pod) {
    return WORKLOADS.contains(References.controller(pod).kind());
  }

  /** Empty for a workload's pods, whose dependencies are checked once, in the template. */
  private static List<Dependency> ownNeeds(Pod pod) {
    return hasWorkload(pod) || pod.spec().restartPolicy() == RestartPolicy.NEVER ? List.of()
        : Dependencies.toStart(pod);
  }

  private static List<Finding> terminating(Pod pod, Facts facts) {
    var deadline = pod.metadata().deletionTimestamp().orElse(Instant.EPOCH);
    if (facts.now().isBefore(deadline)) {
      return List.of();
    }
    var examined = ExaminedPod.of(pod, facts);
    var node = examined.node();
    return List.of(examined.warning("PodStuckTerminating", node + " has not stopped a deleted pod.",
            "Read the pod's events, and check the node's agent and container runtime.")
        .since(deadline).pendingUntil(deadline.plus(Grace.UNEXPLAINED)).suspecting(examined.ref()).consequenceOf(node));
  }

  /** Reports evicted and rejected pods, which their replacements would hide. A Job reports its own failed pods. */
  private static List<Finding> evictedOrRejected(Pod pod, Facts facts) {
    var status = pod.status();
    boolean refused = status.reason().equals("Evicted")
        || (status.message().startsWith("Pod was rejected") && !status.reason().equals("NodeShutdown"));
    if (!refused || References.isControlledBy(Job.TYPE, pod)
        || facts.now().isAfter(Timestamps.lastTransition(pod).plus(Grace.AFTER_RECOVERY))) {
      return List.of();
    }
    var examined = ExaminedPod.of(pod, facts);
    var failure = PodCauses.failure(examined);
    return List.of(examined.warning(failure.code(), failure.cause(), failure.remedy()).lookAt(failure.look()));
  }
}

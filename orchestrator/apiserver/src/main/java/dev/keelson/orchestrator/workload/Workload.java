package dev.keelson.orchestrator.workload;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.apps.v1.DaemonSet;
import dev.keelson.orchestrator.types.apps.v1.Deployment;
import dev.keelson.orchestrator.types.apps.v1.DeploymentStatus;
import dev.keelson.orchestrator.types.apps.v1.StatefulSet;
import dev.keelson.orchestrator.types.batch.v1.Job;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.view.AnyCondition;
import java.time.Duration;
import java.util.Optional;

/** The kinds that are diagnosed. Missing replicas alone are no failure: the pods' own symptoms show why. */
enum Workload {
  DEPLOYMENT("apps", "deployments", "Deployment"),
  STATEFUL_SET("apps", "statefulsets", "StatefulSet"),
  DAEMON_SET("apps", "daemonsets", "DaemonSet"),
  JOB("batch", "jobs", "Job"),
  POD("", "pods", "Pod");

  private static final Duration FIRST_POD_TIMEOUT = Duration.ofMinutes(2);

  final String group;
  final String plural;
  final String kind;

  Workload(String group, String plural, String kind) {
    this.group = group;
    this.plural = plural;
    this.kind = kind;
  }

  /** Returns the symptom, or empty for an object that is ready or has succeeded. */
  Optional<Symptom> diagnose(JsonNode object) {
    return switch (this) {
      case DEPLOYMENT -> of(Deployment.of(object));
      case STATEFUL_SET -> {
        var set = StatefulSet.of(object);
        yield replicas(set, set.spec().replicas().orElse(0), set.status().replicas(), set.status().readyReplicas());
      }
      case DAEMON_SET -> {
        var set = DaemonSet.of(object);
        var status = set.status();
        yield replicas(set, status.desiredNumberScheduled(), status.currentNumberScheduled(), status.numberReady());
      }
      case JOB -> Job.of(object).status().condition("Failed").filter(AnyCondition::isTrue).map(cause ->
          Symptom.failed(cause.reason(), cause.message())
          .expiringAfter(cause.lastTransitionTimeText(), Symptom.FAILURE_RETENTION));
      case POD -> PodSymptoms.of(Pod.of(object));
    };
  }

  private static Optional<Symptom> of(Deployment deployment) {
    var status = deployment.status();
    int desired = deployment.spec().replicas().orElse(0);
    return status.condition("ReplicaFailure").filter(AnyCondition::isTrue)
        .or(() -> status.condition("Progressing").filter(AnyCondition::isFalse))
        .map(cause -> Symptom.failed(cause.reason(), cause.message()))
        .or(() -> replicas(deployment, desired, status.replicas(), status.readyReplicas()))
        .or(() -> rollout(status, desired));
  }

  /** The old pods may all be ready while the new ones never start. */
  private static Optional<Symptom> rollout(DeploymentStatus status, int desired) {
    int updated = status.updatedReplicas();
    return updated < status.replicas()
        ? Optional.of(Symptom.progressing("RollingOut", "Rolling out: " + updated + " of " + desired + " updated."))
        : Optional.empty();
  }

  private static Optional<Symptom> replicas(ApiObject object, int desired, int created, int ready) {
    if (ready >= desired) {
      return Optional.empty();
    }
    return Optional.of(created == 0
        ? Symptom.failing("NoPods", "It has no pods; see its events.")
            .failingAfter(object.metadata().creationTimestampText(), FIRST_POD_TIMEOUT)
        : Symptom.progressing("NotReady", ready + " of " + desired + (desired == 1 ? " pod is" : " pods are")
            + " ready."));
  }
}

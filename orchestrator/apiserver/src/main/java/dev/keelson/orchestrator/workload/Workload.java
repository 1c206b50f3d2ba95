package dev.keelson.orchestrator.workload;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.Optional;

/** The kinds that are diagnosed. Missing replicas alone are no failure: the pods tell whether they will come. */
enum Workload {
  DEPLOYMENT("apps", "deployments", "Deployment"),
  STATEFUL_SET("apps", "statefulsets", "StatefulSet"),
  DAEMON_SET("apps", "daemonsets", "DaemonSet"),
  JOB("batch", "jobs", "Job"),
  POD("", "pods", "Pod");

  private static final Duration FIRST_POD_WITHIN = Duration.ofMinutes(2);

  final String group;
  final String plural;
  final String kind;

  Workload(String group, String plural, String kind) {
    this.group = group;
    this.plural = plural;
    this.kind = kind;
  }

  /** Empty for an object that is ready or has succeeded. */
  Optional<Symptom> diagnose(JsonNode object) {
    return switch (this) {
      case DEPLOYMENT -> Symptom.condition(object, "ReplicaFailure", "True")
          .or(() -> Symptom.condition(object, "Progressing", "False")).map(cause -> Symptom.failing(cause, "Failed"))
          .or(() -> replicas(object, "/spec/replicas", "/status/replicas", "/status/readyReplicas"))
          .or(() -> rollout(object));
      case STATEFUL_SET -> replicas(object, "/spec/replicas", "/status/replicas", "/status/readyReplicas");
      case DAEMON_SET ->
          replicas(object, "/status/desiredNumberScheduled", "/status/currentNumberScheduled", "/status/numberReady");
      case JOB -> Symptom.condition(object, "Failed", "True").map(cause ->
          Symptom.failing(cause, "Failed").until(cause.path("lastTransitionTime"), Symptom.FAILURE_SHOWN));
      case POD -> PodSymptoms.of(object);
    };
  }

  /** The old pods may all be ready while the new ones never start. */
  private static Optional<Symptom> rollout(JsonNode deployment) {
    int desired = deployment.at("/spec/replicas").asInt();
    int updated = deployment.at("/status/updatedReplicas").asInt();
    return updated < deployment.at("/status/replicas").asInt()
        ? Optional.of(Symptom.progressing("RollingOut", "Rolling out: " + updated + " of " + desired + " updated."))
        : Optional.empty();
  }

  private static Optional<Symptom> replicas(JsonNode object, String desiredAt, String createdAt, String readyAt) {
    int desired = object.at(desiredAt).asInt();
    int ready = object.at(readyAt).asInt();
    if (ready >= desired) {
      return Optional.empty();
    }
    return Optional.of(object.at(createdAt).asInt() == 0
        ? Symptom.failing("NoPods", "It has no pods; see its events.")
            .after(object.at("/metadata/creationTimestamp"), FIRST_POD_WITHIN)
        : Symptom.progressing("NotReady", ready + " of " + desired + (desired == 1 ? " pod is" : " pods are")
            + " ready."));
  }
}

package dev.keelson.orchestrator.kind;

import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.rules.check.FieldValue;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Finds the metadata and spec of pods in the kinds that have them. */
final class PodTemplates {
  private PodTemplates() {}

  /** Leads from an object to its pod template, or to the pod itself. Empty for other kinds. */
  static Optional<UnaryOperator<FieldValue>> of(Resource resource) {
    return switch (resource.kind()) {
      case "Pod" -> Optional.of(pod -> pod);
      case "PodTemplate" -> Optional.of(object -> object.at("template"));
      case "ReplicationController", "ReplicaSet", "Deployment", "DaemonSet", "StatefulSet", "Job" ->
          Optional.of(object -> object.at("spec", "template"));
      case "CronJob" -> Optional.of(object -> object.at("spec", "jobTemplate").at("spec", "template"));
      default -> Optional.empty();
    };
  }
}

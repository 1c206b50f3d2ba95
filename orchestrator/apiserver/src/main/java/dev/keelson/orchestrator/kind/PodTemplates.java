package dev.keelson.orchestrator.kind;

import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.fields.apps.v1.ReplicaSetField;
import dev.keelson.orchestrator.rules.fields.batch.v1.CronJobField;
import dev.keelson.orchestrator.rules.fields.core.v1.PodTemplateField;
import dev.keelson.orchestrator.rules.fields.core.v1.PodTemplateSpecField;
import java.util.Optional;
import java.util.function.Function;

/** Finds the metadata and spec of pods in the kinds that have them. */
final class PodTemplates {
  private PodTemplates() {}

  /** Returns a function from an object to its pod template, or to the pod itself. Empty for other kinds. */
  static Optional<Function<FieldValue, PodTemplateSpecField>> of(Resource resource) {
    return switch (resource.kind()) {
      case "Pod" -> Optional.of(PodTemplateSpecField::of);
      case "PodTemplate" -> Optional.of(object -> PodTemplateField.of(object).template());
      case "ReplicationController", "ReplicaSet", "Deployment", "DaemonSet", "StatefulSet", "Job" ->
          Optional.of(object -> ReplicaSetField.of(object).spec().template());
      case "CronJob" -> Optional.of(object -> CronJobField.of(object).spec().jobTemplate().spec().template());
      default -> Optional.empty();
    };
  }
}

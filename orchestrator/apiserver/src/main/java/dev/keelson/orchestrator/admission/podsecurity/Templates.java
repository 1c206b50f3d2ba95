package dev.keelson.orchestrator.admission.podsecurity;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.types.apps.v1.DaemonSet;
import dev.keelson.orchestrator.types.apps.v1.Deployment;
import dev.keelson.orchestrator.types.apps.v1.ReplicaSet;
import dev.keelson.orchestrator.types.apps.v1.StatefulSet;
import dev.keelson.orchestrator.types.batch.v1.CronJob;
import dev.keelson.orchestrator.types.batch.v1.Job;
import dev.keelson.orchestrator.types.core.v1.PodTemplate;
import dev.keelson.orchestrator.types.core.v1.PodTemplateSpec;
import dev.keelson.orchestrator.types.core.v1.ReplicationController;
import java.util.Optional;

/** Finds the pod template in an object that creates pods. */
final class Templates {
  private Templates() {}

  /** Returns empty for other kinds, and for objects without a template. */
  static Optional<PodView> of(String qualified, JsonNode object) {
    var template = switch (qualified) {
      case "podtemplates" -> PodTemplate.of(object).template();
      case "replicationcontrollers" -> ReplicationController.of(object).spec().template();
      case "replicasets.apps" -> ReplicaSet.of(object).spec().template();
      case "deployments.apps" -> Deployment.of(object).spec().template();
      case "daemonsets.apps" -> DaemonSet.of(object).spec().template();
      case "statefulsets.apps" -> StatefulSet.of(object).spec().template();
      case "jobs.batch" -> Job.of(object).spec().template();
      case "cronjobs.batch" -> CronJob.of(object).spec().jobTemplate().spec().template();
      default -> PodTemplateSpec.ABSENT;
    };
    return template.toOptional().map(found -> new PodView(found.metadata(), found.spec()));
  }
}

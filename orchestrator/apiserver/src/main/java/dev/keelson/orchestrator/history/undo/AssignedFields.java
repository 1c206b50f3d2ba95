package dev.keelson.orchestrator.history.undo;

import static dev.keelson.orchestrator.history.undo.FieldPaths.annotations;
import static dev.keelson.orchestrator.history.undo.FieldPaths.in;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.batch.v1.Job;
import dev.keelson.orchestrator.types.core.v1.Secret;
import dev.keelson.orchestrator.types.core.v1.Service;

/** The fields that the cluster assigns to one instance of an object. They are never taken from an old version. */
final class AssignedFields {
  private static final String BOUND_BY_CONTROLLER = "pv.kubernetes.io/bound-by-controller";
  private static final FieldPaths IDENTITY = in("metadata", "uid", "resourceVersion", "generation", "managedFields",
      "creationTimestamp", "deletionTimestamp", "deletionGracePeriodSeconds");

  private AssignedFields() {}

  /** Returns the fields to drop when a deleted object is created again. */
  static FieldPaths onCreate(Resource resource, ObjectNode old) {
    return IDENTITY.and(in("", "status").onlyIf(resource.has("status"))).and(ofKind(resource, old));
  }

  /** An update also keeps the binding: a volume whose claimRef matches no claim is released, and may be deleted. */
  static FieldPaths onUpdate(Resource resource, ObjectNode old) {
    return onCreate(resource, old).and(in("", "apiVersion", "kind")).and(switch (resource.qualified()) {
      case "persistentvolumes" -> in("spec", "claimRef").and(annotations(BOUND_BY_CONTROLLER));
      case "persistentvolumeclaims" -> in("spec", "volumeName");
      default -> FieldPaths.NONE;
    });
  }

  private static FieldPaths ofKind(Resource resource, ObjectNode old) {
    return switch (resource.qualified()) {
      case "deployments.apps" -> annotations("deployment.kubernetes.io/revision");
      case "daemonsets.apps" -> annotations("deprecated.daemonset.template.generation");
      case "jobs.batch" -> in("spec", "selector").and(jobLabels("metadata")).and(jobLabels("spec.template.metadata"))
          .onlyIf(!Job.of(old).spec().manualSelector().orElse(false));
      case "nodes" -> in("spec", "podCIDR", "podCIDRs");
      case "persistentvolumes" -> in("spec.claimRef", "uid", "resourceVersion");
      case "persistentvolumeclaims" -> in("spec", "volumeName")
          .onlyIf(!isSetByClient(old, "volumeName") || !ApiObject.of(old).annotation(BOUND_BY_CONTROLLER).isEmpty())
          .and(annotations(
              "pv.kubernetes.io/bind-completed", BOUND_BY_CONTROLLER, "volume.kubernetes.io/selected-node"));
      case "pods" ->
          in("spec", "ephemeralContainers").and(in("spec", "nodeName").onlyIf(!isSetByClient(old, "nodeName")));
      case "secrets" -> in("data", "token").and(annotations("kubernetes.io/service-account.uid"))
          .onlyIf(Secret.of(old).type().equals("kubernetes.io/service-account-token"));
      case "services" -> in("spec", "clusterIP", "clusterIPs")
          .onlyIf(!Service.of(old).spec().clusterIP().equals("None") && !isSetByClient(old, "clusterIP"));
      default -> FieldPaths.NONE;
    };
  }

  private static FieldPaths jobLabels(String metadata) {
    return in(metadata + ".labels", "controller-uid", "batch.kubernetes.io/controller-uid");
  }

  private static boolean isSetByClient(ObjectNode object, String specField) {
    return ApiObject.of(object).metadata().managedFields().stream()
        .anyMatch(entry -> !entry.fieldsV1().at("/f:spec/f:" + specField).isMissingNode());
  }
}

package dev.keelson.orchestrator.pod;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

/** What a pod occupies during an in-place resize, when its spec and the resources in its status differ. */
public final class Resizing {
  private Resizing() {}

  /**
   * The pod's spec for {@link PodAmounts}, with the larger of the desired, the allocated and the actual resources.
   * The desired ones do not count if the node found them infeasible. Callers must not change the result: it is the
   * pod's own spec unless a resize is under way.
   */
  public static JsonNode effectiveSpec(JsonNode pod) {
    var spec = pod.path("spec");
    var status = pod.path("status");
    if (isSettled(spec, status)) {
      return spec;
    }
    boolean infeasible = isInfeasible(pod);
    ObjectNode effective = spec.deepCopy();
    for (var container : Containers.regular(effective)) {
      raise(container, statusOf(status, "containerStatuses", container), infeasible);
    }
    for (var container : Containers.initial(effective)) {
      if (PodAmounts.isSidecar(container)) {
        raise(container, statusOf(status, "initContainerStatuses", container), infeasible);
      }
    }
    if (PodAmounts.hasPodLevel(spec) && status.has("resources")) {
      // The status also has totals of resources that only the containers set.
      raise(effective, status, infeasible);
      var resources = effective.withObjectProperty("resources");
      resources.withObjectProperty("requests").retain(PodAmounts.requestsOf(spec).names());
      resources.withObjectProperty("limits").retain(PodAmounts.limitsOf(spec).names());
    }
    return effective;
  }

  /** Whether the node has refused the desired resources for good. */
  public static boolean isInfeasible(JsonNode pod) {
    return pod.path("status").path("conditions").valueStream().anyMatch(condition ->
        condition.path("type").asText("").equals("PodResizePending")
            && condition.path("reason").asText("").equals("Infeasible"));
  }

  /** Compares text only, so that the usual pod costs no copy and no parsing. */
  private static boolean isSettled(JsonNode spec, JsonNode status) {
    for (var container : spec.path("containers")) {
      if (!agree(container, statusOf(status, "containerStatuses", container))) {
        return false;
      }
    }
    for (var container : spec.path("initContainers")) {
      if (!agree(container, statusOf(status, "initContainerStatuses", container))) {
        return false;
      }
    }
    return !PodAmounts.hasPodLevel(spec) || agree(spec, status);
  }

  private static boolean agree(JsonNode desired, JsonNode status) {
    var actual = status.path("resources");
    var requests = desired.path("resources").path("requests");
    return actual.isMissingNode() || (actual.path("requests").equals(requests)
        && actual.path("limits").equals(desired.path("resources").path("limits"))
        && (!status.has("allocatedResources") || status.path("allocatedResources").equals(requests)));
  }

  private static void raise(ObjectNode desired, JsonNode status, boolean infeasible) {
    if (!status.has("resources")) {
      return;
    }
    var requests = PodAmounts.requestsOf(status).max(Amounts.of(status.path("allocatedResources")));
    var limits = PodAmounts.limitsOf(status);
    if (!infeasible) {
      requests = PodAmounts.requestsOf(desired).max(requests);
      limits = PodAmounts.limitsOf(desired).max(limits);
    }
    var resources = desired.withObjectProperty("resources");
    resources.set("requests", requests.tree());
    resources.set("limits", limits.tree());
  }

  private static JsonNode statusOf(JsonNode status, String list, JsonNode container) {
    for (var each : status.path(list)) {
      if (each.path("name").equals(container.path("name"))) {
        return each;
      }
    }
    return MissingNode.getInstance();
  }
}

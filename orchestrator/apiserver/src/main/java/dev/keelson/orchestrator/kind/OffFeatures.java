package dev.keelson.orchestrator.kind;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.release.Feature;
import dev.keelson.orchestrator.release.Release;
import java.util.List;

/**
 * Removes fields of features that are disabled in the supported version of Kubernetes, without an error (the
 * strategies' dropDisabledFields). An object that already has such a field keeps it.
 */
final class OffFeatures {
  private OffFeatures() {}

  /** Of persistent volumes and their claims. */
  static void dropOfVolume(JsonNode volume, JsonNode old, Release release) {
    if (!release.has(Feature.VOLUME_ATTRIBUTES_CLASS)) {
      drop(volume.path("spec"), old.path("spec"), "volumeAttributesClassName");
    }
  }

  /** Of CSI drivers. 1.32 keeps all of these fields, as earlier versions of Keelson did. */
  static void dropOfDriver(JsonNode driver, JsonNode old, Release release) {
    if (release == Release.V1_32) {
      return;
    }
    drop(driver.path("spec"), old.path("spec"), "preventPodSchedulingIfMissing"); // VolumeLimitScaling
    if (!release.has(Feature.MUTABLE_CSI_NODE_ALLOCATABLE_COUNT)) {
      drop(driver.path("spec"), old.path("spec"), "nodeAllocatableUpdatePeriodSeconds");
    }
    if (!release.has(Feature.CSI_SERVICE_ACCOUNT_TOKEN_SECRETS)) {
      drop(driver.path("spec"), old.path("spec"), "serviceAccountTokenInSecrets");
    }
  }

  /** Of the status of VolumeAttachments; 1.32 keeps the field as with drivers. */
  static void dropOfAttachmentStatus(JsonNode attachment, JsonNode old, Release release) {
    if (release != Release.V1_32 && !release.has(Feature.MUTABLE_CSI_NODE_ALLOCATABLE_COUNT)) {
      List.of("/status/attachError", "/status/detachError")
          .forEach(error -> drop(attachment.at(error), old.at(error), "errorCode"));
    }
  }

  /** Of the status of Deployments and ReplicaSets. */
  static void dropOfReplicaStatus(JsonNode owner, JsonNode old, Release release) {
    if (!release.has(Feature.DEPLOYMENT_REPLICA_SET_TERMINATING_REPLICAS)) {
      drop(owner.path("status"), old.path("status"), "terminatingReplicas");
    }
  }

  /** MaxUnavailableStatefulSet, and those of its pods. */
  static void dropOfStatefulSet(ObjectNode set, JsonNode old, Release release) {
    var rolling = "/spec/updateStrategy/rollingUpdate";
    drop(set.at(rolling), old.at(rolling), "maxUnavailable");
    ofPods("spec", "template", "spec").apply(set, old, release);
  }

  /** HPAConfigurableTolerance. */
  static void dropOfAutoscaler(JsonNode autoscaler, JsonNode old, Release release) {
    if (release.has(Feature.HPA_CONFIGURABLE_TOLERANCE)) {
      return;
    }
    for (var rules : List.of("/spec/behavior/scaleUp", "/spec/behavior/scaleDown")) {
      drop(autoscaler.at(rules), old.at(rules), "tolerance");
    }
  }

  /** @param path to the pod's spec in objects of a kind */
  static Strategy.Step ofPods(String... path) {
    return (object, old, release) -> OffPodFeatures.dropOfSpec(at(object, path), at(old, path), release);
  }

  private static JsonNode at(JsonNode object, String... path) {
    var there = object;
    for (var step : path) {
      there = there.path(step);
    }
    return there;
  }

  private static void drop(JsonNode owner, JsonNode old, String field) {
    if (owner instanceof ObjectNode object && !old.has(field)) {
      object.remove(field);
    }
  }
}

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

  /** A claim has its source in both fields. A source in another namespace needs a feature that is off. */
  static void ofClaim(ObjectNode claim, JsonNode old, Release release) {
    dropOfVolume(claim, old, release);
    var before = old.path("spec");
    // Earlier versions of Keelson stored only the field that was sent, and the spec cannot change.
    if (release == Release.V1_32 || before.has("dataSource") != before.has("dataSourceRef")
        || !(claim.path("spec") instanceof ObjectNode spec)) {
      return;
    }
    if (!spec.path("dataSourceRef").path("namespace").asText().isEmpty()) {
      drop(spec, before, "dataSourceRef");
    }
    var source = spec.path("dataSource");
    boolean known = List.of("/PersistentVolumeClaim", "snapshot.storage.k8s.io/VolumeSnapshot")
        .contains(source.path("apiGroup").asText("") + "/" + source.path("kind").asText());
    if (!known && !spec.has("dataSourceRef")) {
      drop(spec, before, "dataSource");
    }
    if (spec.has("dataSource") && !spec.has("dataSourceRef")) {
      spec.set("dataSourceRef", source.deepCopy());
    } else if (!spec.has("dataSource") && spec.path("dataSourceRef") instanceof ObjectNode reference) {
      spec.set("dataSource", reference.deepCopy().without("namespace"));
    }
  }

  /** Dynamic kubelet configuration was removed. */
  static void dropOfNode(JsonNode node, JsonNode old, Release release) {
    if (release != Release.V1_32) {
      drop(node.path("spec"), old.path("spec"), "configSource");
      drop(node.path("status"), old.path("status"), "config");
    }
  }

  /** CoordinatedLeaderElection. */
  static void dropOfLease(JsonNode lease, JsonNode old, Release release) {
    if (release != Release.V1_32) {
      List.of("strategy", "preferredHolder").forEach(field -> drop(lease.path("spec"), old.path("spec"), field));
    }
  }

  /** Of the references to its Secrets, a ServiceAccount keeps only the names. */
  static void dropOfAccount(JsonNode account, JsonNode old, Release release) {
    if (release != Release.V1_32) {
      account.path("secrets").forEach(secret -> ((ObjectNode) secret).retain("name"));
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

  /** NodeDeclaredFeatures; 1.32 keeps the field as with drivers. */
  static void dropOfNodeStatus(JsonNode node, JsonNode old, Release release) {
    dropOfNode(node, old, release);
    if (release != Release.V1_32 && !release.has(Feature.NODE_DECLARED_FEATURES)) {
      drop(node.path("status"), old.path("status"), "declaredFeatures");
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
    if (owner instanceof ObjectNode object && object.has(field) && !old.has(field)) {
      object.remove(field);
    }
  }
}

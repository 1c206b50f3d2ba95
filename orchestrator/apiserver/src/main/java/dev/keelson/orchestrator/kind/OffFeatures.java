package dev.keelson.orchestrator.kind;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.release.Feature;
import dev.keelson.orchestrator.release.Release;
import java.util.List;
import java.util.stream.Stream;

/**
 * Removes fields of features that are disabled in the supported version of Kubernetes, without an error (the
 * strategies' dropDisabledFields). An object that already has such a field keeps it.
 *
 * <p>{@code procMount} is an exception: the agent implements it.
 */
final class OffFeatures {
  private static final List<String> CONTAINERS = List.of("containers", "initContainers", "ephemeralContainers");

  /** DynamicResourceAllocation, PodLevelResources, UserNamespacesSupport, and later features. */
  private static final List<String> OF_PODS =
      List.of("resourceClaims", "resources", "hostUsers", "hostnameOverride", "schedulingGroup");

  /** SupplementalGroupsPolicy, SELinuxChangePolicy. */
  private static final List<String> OF_SECURITY = List.of("supplementalGroupsPolicy", "seLinuxChangePolicy");

  /** ClusterTrustBundleProjection, and a later feature. */
  private static final List<String> OF_PROJECTIONS = List.of("clusterTrustBundle", "podCertificate");

  private OffFeatures() {}

  /** Of persistent volumes and their claims. */
  static void dropOfVolume(JsonNode volume, JsonNode old, Release release) {
    if (!release.has(Feature.VOLUME_ATTRIBUTES_CLASS)) {
      drop(volume.path("spec"), old.path("spec"), "volumeAttributesClassName");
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
    return (object, old, _) -> dropOfPod(at(object, path), at(old, path));
  }

  private static JsonNode at(JsonNode object, String... path) {
    var there = object;
    for (var step : path) {
      there = there.path(step);
    }
    return there;
  }

  private static void dropOfPod(JsonNode spec, JsonNode old) {
    OF_PODS.forEach(field -> drop(spec, old, field));
    OF_SECURITY.forEach(field -> drop(spec.path("securityContext"), old.path("securityContext"), field));
    dropImageVolumes(spec, old);
    OF_PROJECTIONS.forEach(field -> dropOfAll(projections(spec), projections(old), field));
    for (var list : CONTAINERS) {
      for (var container : spec.path(list)) {
        var before = old.path(list).valueStream()
            .filter(each -> each.path("name").equals(container.path("name"))).findFirst()
            .orElse(MissingNode.getInstance());
        drop(container, before, "restartPolicyRules");
        drop(container, before, "resizePolicy");
        dropOfAll(variables(container), variables(before), "fileKeyRef");
        drop(container.path("resources"), before.path("resources"), "claims");
        drop(container.path("lifecycle"), before.path("lifecycle"), "stopSignal");
      }
    }
  }

  /** ImageVolume: such volumes go as a whole, and their mounts too. */
  private static void dropImageVolumes(JsonNode spec, JsonNode old) {
    var names = spec.path("volumes").valueStream().filter(volume -> volume.has("image"))
        .map(volume -> volume.path("name")).toList();
    if (!names.isEmpty() && old.path("volumes").valueStream().noneMatch(volume -> volume.has("image"))) {
      dropNamed(spec, "volumes", names);
      CONTAINERS.forEach(list -> spec.path(list).forEach(container -> dropNamed(container, "volumeMounts", names)));
    }
  }

  private static void dropNamed(JsonNode owner, String field, List<JsonNode> names) {
    if (owner instanceof ObjectNode object && object.path(field) instanceof ArrayNode list) {
      list.removeIf(item -> names.contains(item.path("name")));
      if (list.isEmpty()) {
        object.remove(field);
      }
    }
  }

  private static Stream<JsonNode> projections(JsonNode spec) {
    return spec.path("volumes").valueStream().flatMap(volume -> volume.path("projected").path("sources").valueStream());
  }

  private static Stream<JsonNode> variables(JsonNode container) {
    return container.path("env").valueStream().map(variable -> variable.path("valueFrom"));
  }

  private static void dropOfAll(Stream<JsonNode> owners, Stream<JsonNode> old, String field) {
    if (old.noneMatch(owner -> owner.has(field))) {
      owners.forEach(owner -> drop(owner, MissingNode.getInstance(), field));
    }
  }

  private static void drop(JsonNode owner, JsonNode old, String field) {
    if (owner instanceof ObjectNode object && !old.has(field)) {
      object.remove(field);
    }
  }
}

package dev.keelson.orchestrator.kind;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.release.Feature;
import dev.keelson.orchestrator.release.Release;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Removes the fields of dynamic resource allocation whose feature gates are off, unless the old object uses them. */
final class OffDeviceFeatures {
  private static final Map<Feature, List<String>> OF_SLICES = Map.of(
      Feature.DRA_PARTITIONABLE_DEVICES, List.of("spec/perDeviceNodeSelection", "spec/sharedCounters",
          "spec/devices/*/consumesCounters", "spec/devices/*/nodeName", "spec/devices/*/nodeSelector",
          "spec/devices/*/allNodes"),
      Feature.DRA_DEVICE_TAINTS, List.of("spec/devices/*/taints"),
      Feature.DRA_DEVICE_BINDING_CONDITIONS, List.of("spec/devices/*/bindsToNode", "spec/devices/*/bindingConditions",
          "spec/devices/*/bindingFailureConditions"),
      Feature.DRA_CONSUMABLE_CAPACITY,
      List.of("spec/devices/*/allowMultipleAllocations", "spec/devices/*/capacity/*/requestPolicy"));
  /** DRAListTypeAttributes and DRANodeAllocatableResources, which are off in every supported release. */
  private static final List<String> ALPHA_OF_SLICES = List.of("spec/devices/*/attributes/*/ints",
      "spec/devices/*/attributes/*/bools", "spec/devices/*/attributes/*/strings",
      "spec/devices/*/attributes/*/versions", "spec/devices/*/nodeAllocatableResourceMappings");
  private static final Map<Feature, List<String>> OF_CLAIMS = Map.of(Feature.DRA_CONSUMABLE_CAPACITY,
      List.of("spec/devices/requests/*/exactly/capacity", "spec/devices/requests/*/firstAvailable/*/capacity"));
  private static final String RESULTS = "status/allocation/devices/results/*/";
  private static final Map<Feature, List<String>> OF_STATUSES = Map.of(
      Feature.DRA_DEVICE_BINDING_CONDITIONS, List.of("status/allocation/allocationTimestamp",
          RESULTS + "bindingConditions", RESULTS + "bindingFailureConditions"),
      Feature.DRA_CONSUMABLE_CAPACITY,
      List.of(RESULTS + "shareID", RESULTS + "consumedCapacity", "status/devices/*/shareID"));

  private OffDeviceFeatures() {}

  static void ofClass(JsonNode deviceClass, JsonNode old, Release release) {
    drop(Map.of(Feature.DRA_EXTENDED_RESOURCE, List.of("spec/extendedResourceName")), deviceClass, old, release);
  }

  static void ofSlice(JsonNode slice, JsonNode old, Release release) {
    drop(OF_SLICES, slice, old, release);
    drop(ALPHA_OF_SLICES, slice, old);
    nullDevices(slice, release);
  }

  /** 1.34 returns null for a slice without devices; later releases omit the field. */
  static void nullDevices(JsonNode slice, Release release) {
    if (!release.atLeast(Release.V1_35) && slice.path("spec") instanceof ObjectNode spec && !spec.has("devices")) {
      spec.putNull("devices");
    }
  }

  static void ofClaim(JsonNode claim, JsonNode old, Release release) {
    drop(OF_CLAIMS, claim, old, release);
  }

  static void ofTemplate(JsonNode template, JsonNode old, Release release) {
    ofClaim(template.path("spec"), old.path("spec"), release);
  }

  static void ofClaimStatus(JsonNode claim, JsonNode old, Release release) {
    drop(OF_STATUSES, claim, old, release);
  }

  private static void drop(Map<Feature, List<String>> fields, JsonNode object, JsonNode old, Release release) {
    fields.forEach((feature, paths) -> {
      if (!release.has(feature)) {
        drop(paths, object, old);
      }
    });
  }

  private static void drop(List<String> paths, JsonNode object, JsonNode old) {
    if (paths.stream().noneMatch(path -> owners(old, path).anyMatch(owner -> owner.has(field(path))))) {
      paths.forEach(path -> owners(object, path).forEach(owner -> owner.remove(field(path))));
    }
  }

  private static String field(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  /** The structs that may have the path's last field. A star stands for each item of a list or a map. */
  private static Stream<ObjectNode> owners(JsonNode object, String path) {
    var found = Stream.of(object);
    for (var step : path.substring(0, path.lastIndexOf('/')).split("/", -1)) {
      found = step.equals("*") ? found.flatMap(JsonNode::valueStream) : found.map(node -> node.path(step));
    }
    return found.filter(JsonNode::isObject).map(ObjectNode.class::cast);
  }
}

package dev.keelson.orchestrator.scheduler;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.scheduler.snapshot.VolumeFacts;
import dev.keelson.orchestrator.scheduler.snapshot.VolumeFacts.Attachment;
import dev.keelson.orchestrator.scheduler.snapshot.VolumeTopology;
import dev.keelson.orchestrator.scheduler.snapshot.node.NodeTerm;
import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.selector.Operator;
import dev.keelson.orchestrator.selector.Requirement;
import dev.keelson.orchestrator.value.Quantity;
import dev.keelson.orchestrator.volume.AzureVolumes;
import dev.keelson.orchestrator.volume.ClaimView;
import dev.keelson.orchestrator.volume.CsiVolume;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads volumes, storage classes and capacities from JSON. */
final class VolumeReader {
  private static final List<String> ZONES = List.of("topology.kubernetes.io/zone", "topology.kubernetes.io/region",
      "failure-domain.beta.kubernetes.io/zone", "failure-domain.beta.kubernetes.io/region");

  private VolumeReader() {}

  static VolumeFacts read(JsonNode volume) {
    var spec = volume.path("spec");
    var required = spec.path("nodeAffinity").path("required");
    var reach = required.isObject() ? new VolumeTopology(Optional.of(NodeTerm.allOf(required)))
        : VolumeTopology.EVERYWHERE;
    return new VolumeFacts(Metadata.name(volume), reach, zones(volume), attachment(volume));
  }

  static Optional<Attachment> attachment(JsonNode volume) {
    return CsiVolume.ofValid(volume).map(Attachment::of);
  }

  /** A volume of several zones names them as {@code a__b}. */
  private static Map<String, Set<String>> zones(JsonNode volume) {
    var zones = new HashMap<String, Set<String>>();
    for (var key : ZONES) {
      var value = volume.path("metadata").path("labels").path(key).asText("");
      if (!value.isEmpty()) {
        zones.put(key, Set.copyOf(List.of(value.split("__"))));
      }
    }
    return zones;
  }

  static String provisioner(JsonNode storageClass) {
    var named = storageClass.path("provisioner").asText("");
    return AzureVolumes.driverReplacing(named).orElse(named);
  }

  /** Where one of these CSIStorageCapacities suffices for a claim. One without a topology is reachable from nowhere. */
  static VolumeTopology capacity(ClaimView claim, List<ObjectNode> capacities) {
    var storageClass = claim.storageClass();
    var requested = claim.requested();
    var selectors = capacities.stream()
        .filter(each -> each.path("storageClassName").asText().equals(storageClass) && each.hasNonNull("nodeTopology"))
        .filter(each -> Quantity.parse(each.path("maximumVolumeSize").asText(each.path("capacity").asText("0")))
            .compareTo(requested) >= 0)
        .map(each -> LabelSelector.of(each.path("nodeTopology"))).toList();
    return selectors.stream().anyMatch(LabelSelector::isEverything) ? VolumeTopology.EVERYWHERE : new VolumeTopology(
        Optional.of(selectors.stream().map(selector -> new NodeTerm(selector, LabelSelector.EVERYTHING)).toList()));
  }

  /** Where volumes of a class can be created: nowhere without a provisioner. */
  static VolumeTopology topologies(JsonNode storageClass) {
    if (provisioner(storageClass).startsWith("kubernetes.io/")) {
      return VolumeTopology.NOWHERE;
    }
    var allowed = storageClass.path("allowedTopologies");
    if (allowed.isEmpty()) {
      return VolumeTopology.EVERYWHERE;
    }
    var terms = new ArrayList<NodeTerm>();
    for (var term : allowed) {
      var requirements = term.path("matchLabelExpressions").valueStream().map(each -> new Requirement(
          each.path("key").asText(), Operator.IN, each.path("values").valueStream().map(JsonNode::asText).toList()));
      terms.add(new NodeTerm(new LabelSelector(requirements.toList()), LabelSelector.EVERYTHING));
    }
    return new VolumeTopology(Optional.of(terms));
  }
}

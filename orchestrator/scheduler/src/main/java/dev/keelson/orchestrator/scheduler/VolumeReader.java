package dev.keelson.orchestrator.scheduler;

import dev.keelson.orchestrator.scheduler.snapshot.VolumeFacts;
import dev.keelson.orchestrator.scheduler.snapshot.VolumeFacts.Attachment;
import dev.keelson.orchestrator.scheduler.snapshot.VolumeTopology;
import dev.keelson.orchestrator.scheduler.snapshot.node.NodeTerm;
import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.selector.Operator;
import dev.keelson.orchestrator.selector.Requirement;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.storage.v1.CSIStorageCapacity;
import dev.keelson.orchestrator.types.storage.v1.StorageClass;
import dev.keelson.orchestrator.value.Quantity;
import dev.keelson.orchestrator.volume.AzureVolumes;
import dev.keelson.orchestrator.volume.CsiVolume;
import dev.keelson.orchestrator.volume.VolumeClaims;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads volumes, storage classes and capacities. */
final class VolumeReader {
  private static final List<String> ZONES = List.of("topology.kubernetes.io/zone", "topology.kubernetes.io/region",
      "failure-domain.beta.kubernetes.io/zone", "failure-domain.beta.kubernetes.io/region");

  private VolumeReader() {}

  static VolumeFacts read(PersistentVolume volume) {
    var reach = new VolumeTopology(volume.spec().nodeAffinity().required().toOptional().map(NodeTerm::allOf));
    return new VolumeFacts(volume.name(), reach, zones(volume), attachment(volume));
  }

  static Optional<Attachment> attachment(PersistentVolume volume) {
    return CsiVolume.ofIfValid(volume).map(Attachment::of);
  }

  /** A volume of several zones names them as {@code a__b}. */
  private static Map<String, Set<String>> zones(PersistentVolume volume) {
    var zones = new HashMap<String, Set<String>>();
    for (var key : ZONES) {
      var value = volume.label(key);
      if (!value.isEmpty()) {
        zones.put(key, Set.copyOf(List.of(value.split("__"))));
      }
    }
    return zones;
  }

  static String provisioner(StorageClass storageClass) {
    var named = storageClass.provisioner();
    return AzureVolumes.driverReplacing(named).orElse(named);
  }

  /** Returns the nodes with enough capacity for a claim. A CSIStorageCapacity without a topology covers no node. */
  static VolumeTopology capacity(PersistentVolumeClaim claim, List<CSIStorageCapacity> capacities) {
    var storageClass = VolumeClaims.storageClass(claim);
    var requested = VolumeClaims.requested(claim);
    var selectors = capacities.stream()
        .filter(each -> each.storageClassName().equals(storageClass) && each.hasNodeTopology())
        .filter(each -> each.maximumVolumeSize().or(each::capacity).orElse(Quantity.ZERO).compareTo(requested) >= 0)
        .map(each -> LabelSelector.of(each.nodeTopology())).toList();
    return selectors.stream().anyMatch(LabelSelector::isEverything) ? VolumeTopology.EVERYWHERE : new VolumeTopology(
        Optional.of(selectors.stream().map(selector -> new NodeTerm(selector, LabelSelector.EVERYTHING)).toList()));
  }

  /** Where volumes of a class can be created: nowhere without a provisioner. */
  static VolumeTopology topologies(StorageClass storageClass) {
    if (provisioner(storageClass).startsWith("kubernetes.io/")) {
      return VolumeTopology.NOWHERE;
    }
    var allowed = storageClass.allowedTopologies();
    if (allowed.isEmpty()) {
      return VolumeTopology.EVERYWHERE;
    }
    var terms = new ArrayList<NodeTerm>();
    for (var term : allowed) {
      var requirements = term.matchLabelExpressions().stream()
          .map(each -> new Requirement(each.key(), Operator.IN, each.values()));
      terms.add(new NodeTerm(new LabelSelector(requirements.toList()), LabelSelector.EVERYTHING));
    }
    return new VolumeTopology(Optional.of(terms));
  }
}

package dev.keelson.orchestrator.scheduler;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.informer.Indexer;
import dev.keelson.orchestrator.client.informer.Informers;
import dev.keelson.orchestrator.scheduler.snapshot.ClusterObjects;
import dev.keelson.orchestrator.scheduler.snapshot.PodId;
import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import dev.keelson.orchestrator.scheduler.snapshot.VolumeFacts.Attachment;
import dev.keelson.orchestrator.scheduler.snapshot.VolumeTopology;
import dev.keelson.orchestrator.scheduler.snapshot.device.DeviceObjects;
import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.selector.Requirement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads services, owners, namespaces, volumes and devices from informers. */
final class InformedCluster implements ClusterObjects {
  private final Indexer services;
  private final Indexer namespaces;
  private final InformedVolumes volumes;
  private final Optional<DeviceObjects> devices;

  /** Those that own pods and select them, by kind. */
  private final Map<String, Indexer> owners;

  InformedCluster(Informers informers, InformedVolumes volumes, InformedDevices devices) {
    this.devices = Optional.of(devices);
    this.volumes = volumes;
    services = informers.of(ResourceTypes.SERVICES);
    namespaces = informers.of(ResourceTypes.NAMESPACES);
    var byKind = new HashMap<String, Indexer>();
    for (ResourceType type : List.of(ResourceTypes.REPLICA_SETS, ResourceTypes.STATEFUL_SETS,
        ResourceTypes.REPLICATION_CONTROLLERS)) {
      byKind.put(type.apiVersion() + " " + type.kind(), informers.of(type));
    }
    owners = Map.copyOf(byKind);
  }

  /** What all services that mean the pod, and its owner, select by. */
  @Override
  public Optional<LabelSelector> siblings(PodInfo pod) {
    var id = pod.id();
    var requirements = new ArrayList<Requirement>();
    for (var service : services.inNamespace(id.namespace())) {
      var selector = service.path("spec").path("selector");
      if (!selector.isEmpty() && isPartOf(selector, id.labels())) {
        requirements.addAll(LabelSelector.ofLabels(selector).requirements());
      }
    }
    id.owner().ifPresent(owner -> requirements.addAll(selectorOf(id.namespace(), owner)));
    return requirements.isEmpty()
        ? Optional.empty() : Optional.of(new LabelSelector(requirements.stream().distinct().toList()));
  }

  private List<Requirement> selectorOf(String namespace, PodId.Owner owner) {
    var indexer = owners.get(owner.apiVersion() + " " + owner.kind());
    var object = indexer == null
        ? Optional.<JsonNode>empty() : indexer.get(new ObjectKey(namespace, owner.name())).map(JsonNode.class::cast);
    var selector = object.map(each -> each.path("spec").path("selector"));
    if (selector.isEmpty()) {
      return List.of();
    }
    // Replication controllers have a plain map.
    var isPlain = owner.kind().equals(ResourceTypes.REPLICATION_CONTROLLERS.kind());
    return (isPlain ? LabelSelector.ofLabels(selector.get()) : LabelSelector.of(selector.get())).requirements();
  }

  private static boolean isPartOf(JsonNode selector, Map<String, String> labels) {
    for (var wanted : selector.properties()) {
      if (!wanted.getValue().asText().equals(labels.get(wanted.getKey()))) {
        return false;
      }
    }
    return true;
  }

  @Override
  public Map<String, String> namespaceLabels(String namespace) {
    var labels = new HashMap<String, String>();
    namespaces.get(ObjectKey.of(namespace)).ifPresent(object -> object.path("metadata").path("labels").properties()
        .forEach(label -> labels.put(label.getKey(), label.getValue().asText())));
    return labels;
  }

  @Override
  public Claim claim(String namespace, String name) {
    return volumes.claim(new ObjectKey(namespace, name));
  }

  @Override
  public boolean isExclusive(String namespace, String claim) {
    return volumes.isExclusive(new ObjectKey(namespace, claim));
  }

  @Override
  public Optional<DeviceObjects> devices() {
    return devices;
  }

  @Override
  public Optional<Attachment> attachment(String namespace, String claim) {
    return volumes.attachment(new ObjectKey(namespace, claim));
  }

  @Override
  public Map<String, Integer> attachmentsMax(String node) {
    return volumes.attachmentsMax(node);
  }

  @Override
  public Set<Attachment> attachedTo(String node) {
    return volumes.attachedTo(node);
  }

  @Override
  public VolumeTopology capacityFor(String namespace, String claim) {
    return volumes.capacityFor(new ObjectKey(namespace, claim));
  }
}

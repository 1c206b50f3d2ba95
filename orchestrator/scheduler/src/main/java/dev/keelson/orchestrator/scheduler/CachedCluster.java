package dev.keelson.orchestrator.scheduler;

import dev.keelson.orchestrator.client.informer.Informers;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.scheduler.snapshot.ClusterObjects;
import dev.keelson.orchestrator.scheduler.snapshot.PodId;
import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import dev.keelson.orchestrator.scheduler.snapshot.VolumeFacts.Attachment;
import dev.keelson.orchestrator.scheduler.snapshot.VolumeTopology;
import dev.keelson.orchestrator.scheduler.snapshot.device.DeviceObjects;
import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.selector.Requirement;
import dev.keelson.orchestrator.types.apps.v1.ReplicaSet;
import dev.keelson.orchestrator.types.apps.v1.StatefulSet;
import dev.keelson.orchestrator.types.core.v1.Namespace;
import dev.keelson.orchestrator.types.core.v1.ReplicationController;
import dev.keelson.orchestrator.types.core.v1.Service;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reads services, owners, namespaces, volumes and devices from informers. Only the worker "scheduler" uses an instance,
 * or the thread of one request for an explanation.
 */
final class CachedCluster implements ClusterObjects {
  private final Lister<Service> services;
  private final Lister<Namespace> namespaces;
  private final CachedVolumes volumes;
  private final Optional<DeviceObjects> devices;
  private final Lister<ReplicaSet> replicaSets;
  private final Lister<StatefulSet> statefulSets;
  private final Lister<ReplicationController> controllers;

  CachedCluster(Informers informers, CachedVolumes volumes, CachedDevices devices) {
    this.devices = Optional.of(devices);
    this.volumes = volumes;
    services = informers.of(Service.TYPE);
    namespaces = informers.of(Namespace.TYPE);
    replicaSets = informers.of(ReplicaSet.TYPE);
    statefulSets = informers.of(StatefulSet.TYPE);
    controllers = informers.of(ReplicationController.TYPE);
  }

  /** Combines the selectors of the pod's services and of its owner. */
  @Override
  public Optional<LabelSelector> siblings(PodInfo pod) {
    var id = pod.id();
    var requirements = new ArrayList<Requirement>();
    for (var service : services.selecting(id.namespace(), id.labels())) {
      requirements.addAll(LabelSelector.ofLabels(service.spec().selector()).requirements());
    }
    id.owner().flatMap(owner -> selectorOf(id.namespace(), owner))
        .ifPresent(selector -> requirements.addAll(selector.requirements()));
    return requirements.isEmpty()
        ? Optional.empty() : Optional.of(new LabelSelector(requirements.stream().distinct().toList()));
  }

  private Optional<LabelSelector> selectorOf(String namespace, PodId.Owner owner) {
    var key = new ObjectKey(namespace, owner.name());
    return switch (owner.apiVersion() + " " + owner.kind()) {
      case "apps/v1 ReplicaSet" -> replicaSets.get(key).map(set -> LabelSelector.of(set.spec().selector()));
      case "apps/v1 StatefulSet" -> statefulSets.get(key).map(set -> LabelSelector.of(set.spec().selector()));
      case "v1 ReplicationController" ->
          controllers.get(key).map(controller -> LabelSelector.ofLabels(controller.spec().selector()));
      default -> Optional.empty();
    };
  }

  @Override
  public Map<String, String> namespaceLabels(String namespace) {
    return namespaces.get(ObjectKey.of(namespace)).orElse(Namespace.ABSENT).metadata().labels();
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
  public boolean isReplicated(String namespace, String claim) {
    return volumes.isReplicated(new ObjectKey(namespace, claim));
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

  @Override
  public long localBytesNeeded(String namespace, String claim) {
    return volumes.roomNeeded(new ObjectKey(namespace, claim));
  }

  @Override
  public long freeLocalBytes(String node) {
    return volumes.room(node);
  }
}

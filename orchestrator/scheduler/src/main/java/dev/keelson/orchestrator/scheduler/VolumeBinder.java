package dev.keelson.orchestrator.scheduler;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.scheduler.plugin.volume.VolumeChoice;
import dev.keelson.orchestrator.scheduler.snapshot.ClusterObjects.Claim;
import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import dev.keelson.orchestrator.scheduler.snapshot.read.NodeReader;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaimPhase;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import dev.keelson.orchestrator.volume.VolumeAnnotations;
import dev.keelson.orchestrator.volume.VolumeClaims;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Binds the claims of a pod to the chosen volumes before the pod is bound: reserves existing volumes, annotates claims
 * with the selected node, and waits for the binder controller. The worker "scheduler" owns all state; the writes run on
 * other threads.
 */
final class VolumeBinder {
  private final ApiClient client;
  private final CachedVolumes volumes;
  private final Lister<Node> nodes;
  private final Map<String, Wait> waits = new HashMap<>();

  /**
   * The volumes chosen for a pod on a node.
   *
   * @param before the claim or volume as it was before the write, by claim name
   */
  record VolumeAssignment(PodInfo pod, Pod object, String node, VolumeChoice choice, Map<String, ApiObject> before,
      List<Runnable> writes) {}

  private record Wait(VolumeAssignment order, Instant end) {}

  /** The result of a pod's wait for its volumes. */
  record Ended(VolumeAssignment order, Optional<String> failure) {}

  VolumeBinder(ApiClient client, CachedVolumes volumes, Lister<Node> nodes) {
    this.client = client;
    this.volumes = volumes;
    this.nodes = nodes;
  }

  /** Reserves the chosen volumes, and returns the writes that bind them. */
  VolumeAssignment assumeVolumes(PodInfo pod, Pod object, String node, VolumeChoice choice) {
    var writes = new ArrayList<Runnable>();
    var before = new HashMap<String, ApiObject>();
    choice.taken().forEach((name, volumeName) -> {
      var key = new ObjectKey(pod.id().namespace(), name);
      volumes.reserve(volumeName, key);
      volumes.claimObject(key).ifPresent(claim -> volumes.volumeObject(volumeName).ifPresent(volume -> {
        before.put(name, volume);
        writes.add(() -> preBind(volume, claim));
      }));
    });
    choice.made().forEach(name -> volumes.claimObject(new ObjectKey(pod.id().namespace(), name)).ifPresent(claim -> {
      before.put(name, claim);
      writes.add(() -> selectNode(claim, node));
    }));
    return new VolumeAssignment(pod, object, node, choice, before, writes);
  }

  private void preBind(PersistentVolume volume, PersistentVolumeClaim claim) {
    if (volume.spec().hasClaimRef()) {
      return;
    }
    var preBound = volume.copy();
    preBound.editSpec().editClaimRef().setKind("PersistentVolumeClaim").setApiVersion("v1")
        .setNamespace(claim.namespace()).setName(claim.name())
        .setUid(claim.uid()).setResourceVersion(claim.metadata().resourceVersion());
    VolumeAnnotations.put(preBound, VolumeAnnotations.BOUND_BY_CONTROLLER, "yes");
    client.update(PersistentVolume.TYPE, preBound);
  }

  private void selectNode(PersistentVolumeClaim claim, String node) {
    if (!VolumeClaims.selectedNode(claim).equals(node)) {
      var updated = claim.copy();
      VolumeAnnotations.put(updated, VolumeAnnotations.SELECTED_NODE, node);
      client.update(PersistentVolumeClaim.TYPE, updated);
    }
  }

  /** Starts waiting for the bindings after the writes. {@link #pollFinished} checks the result. */
  void startWaiting(VolumeAssignment order, Instant end) {
    waits.put(order.pod().uid(), new Wait(order, end));
  }

  /** When the first wait times out. */
  Optional<Instant> nextTimeout() {
    return waits.values().stream().map(Wait::end).min(Comparator.naturalOrder());
  }

  /** Ends and returns the waits that have succeeded, failed or timed out. */
  List<Ended> pollFinished(Instant now) {
    if (waits.isEmpty()) {
      return List.of();
    }
    var finished = new ArrayList<Ended>();
    for (var wait : List.copyOf(waits.values())) {
      var order = wait.order();
      var failure = Optional.<String>empty();
      boolean bound = true;
      for (var wanted : order.pod().demand().claims()) {
        var key = new ObjectKey(order.pod().id().namespace(), wanted.name());
        var claim = volumes.claim(key);
        bound &= claim instanceof Claim.Bound;
        failure = failure.or(() -> failure(order, key, claim));
      }
      if (failure.isEmpty() && !bound && !now.isBefore(wait.end())) {
        failure = Optional.of("context deadline exceeded");
      }
      if (bound || failure.isPresent()) {
        waits.remove(order.pod().uid());
        unreserveAll(order.pod());
        finished.add(new Ended(order, failure));
      }
    }
    return List.copyOf(finished);
  }

  /** Drops the reservations of a pod's claims. */
  void unreserveAll(PodInfo pod) {
    pod.demand().claims().forEach(claim -> volumes.unreserve(new ObjectKey(pod.id().namespace(), claim.name())));
  }

  private Optional<String> failure(VolumeAssignment order, ObjectKey key, Claim claim) {
    // The node's labels may have changed since it was chosen: a driver adds its topology when it registers.
    var node = nodes.get(ObjectKey.of(order.node()));
    if (node.isEmpty()) {
      return Optional.of("node \"" + order.node() + "\" was deleted");
    }
    var name = "PVC \"" + key.name() + "\"";
    return switch (claim) {
      case Claim.Bound(var volume) when !volume.reach().includes(NodeReader.read(node.get())) -> Optional.of(
          "pv \"" + volume.name() + "\" node affinity doesn't match node \"" + order.node() + "\"");
      case Claim.Waiting _ -> undoneWrite(order, key);
      case Claim.Missing _, Claim.Deleting _ -> Optional.of(name + " was deleted");
      // A bound claim may reach the cache before its new volume does.
      case Claim.Lost _ -> volumes.claimObject(key)
          .filter(object -> object.status().phase() == PersistentVolumeClaimPhase.LOST)
          .map(_ -> name + " has lost its volume");
      case Claim.Bound _, Claim.Unbound _, Claim.Held _ -> Optional.empty();
    };
  }

  /**
   * Checks whether a write was undone; a provisioner that cannot use the node removes the node's name. The write was
   * conditional, so every other version that the cache shows from then on is at least as new.
   */
  private Optional<String> undoneWrite(VolumeAssignment order, ObjectKey key) {
    var before = order.before().get(key.name());
    var taken = order.choice().taken().get(key.name());
    var claim = volumes.claimObject(key);
    var volume = Optional.ofNullable(taken).flatMap(volumes::volumeObject);
    var now = taken == null ? claim.map(ApiObject::metadata) : volume.map(ApiObject::metadata);
    if (before != null && now.isPresent() && now.get().resourceVersion().equals(before.metadata().resourceVersion())) {
      return Optional.empty();
    }
    if (taken == null) {
      boolean selected = claim.isPresent() && VolumeClaims.selectedNode(claim.get()).equals(order.node());
      return selected ? Optional.empty() : Optional.of("provisioning failed for PVC \"" + key.name() + "\"");
    }
    boolean reserved = volume.isPresent() && claim.isPresent() && PersistentVolumes.isFor(volume.get(), claim.get());
    return reserved ? Optional.empty() : Optional.of("pv \"" + taken + "\" is no longer reserved for the claim");
  }
}

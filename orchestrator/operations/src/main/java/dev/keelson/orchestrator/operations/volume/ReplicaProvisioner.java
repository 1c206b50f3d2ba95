package dev.keelson.orchestrator.operations.volume;

import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeReclaimPolicy;
import dev.keelson.orchestrator.types.storage.v1.StorageClass;
import dev.keelson.orchestrator.types.storage.v1.VolumeBindingMode;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import dev.keelson.orchestrator.volume.VolumeAnnotations;
import dev.keelson.orchestrator.volume.VolumeClaims;
import dev.keelson.orchestrator.volume.data.LocalStorage;
import dev.keelson.orchestrator.volume.data.Replicas;
import dev.keelson.orchestrator.volume.data.ReplicatedStorage;
import java.util.List;
import java.util.Optional;

/** Creates the PersistentVolumes of replicated claims. The nodes in their records then create the copies. */
record ReplicaProvisioner(RestClient client, EventRecorder events) {
  static StorageClass storageClass() {
    var replicated = StorageClass.empty().setProvisioner(VolumeAnnotations.REPLICATED_PROVISIONER)
        .setAllowVolumeExpansion(true).setVolumeBindingMode(VolumeBindingMode.WAIT_FOR_FIRST_CONSUMER)
        .setReclaimPolicy(PersistentVolumeReclaimPolicy.DELETE);
    replicated.editMetadata().setName("replicated");
    return replicated;
  }

  static boolean lacksVolume(PersistentVolumeClaim claim) {
    return claim.spec().volumeName().isEmpty() && !claim.isDeleting();
  }

  /** Idempotent. Returns false if the claim waits for a change of the nodes. */
  boolean provision(PersistentVolumeClaim claim, StorageClass storageClass) {
    var unsupported = ReplicatedStorage.unsupportedReason(claim, storageClass);
    if (unsupported.isPresent()) {
      fail(claim, unsupported.get());
      return true;
    }
    var name = PersistentVolumes.nameFor(claim.uid());
    if (client.find(PersistentVolume.TYPE, ObjectKey.of(name)).isPresent()) {
      return true;
    }
    long bytes = LocalStorage.allocation(VolumeClaims.requested(claim).value());
    var nodes = ReplicaNodes.read(client, ObjectKey.of(claim), bytes);
    var selected = VolumeClaims.selectedNode(claim);
    var obstacle = selected.isEmpty() ? Optional.<String>empty() : nodes.obstacle(selected, selected);
    if (obstacle.isPresent()) {
      var handedBack = claim.copy();
      handedBack.editMetadata().editAnnotations().remove(VolumeAnnotations.SELECTED_NODE);
      client.update(PersistentVolumeClaim.TYPE, handedBack);
      return fail(claim, obstacle.get());
    }
    // Without a pod, this only tells early that there are too few nodes.
    var first = selected.isEmpty() ? nodes.choose(List.of()) : Optional.of(selected);
    var second = first.flatMap(node -> nodes.choose(List.of(node)));
    if (second.isEmpty()) {
      return fail(claim, "a replicated volume needs two nodes, but " + nodes.shortage(first.stream().toList()));
    }
    if (!selected.isEmpty()) {
      var volume = PersistentVolumes.provisioned(claim, storageClass);
      volume.editSpec().editLocal().setPath(PersistentVolumes.unknownPath(name));
      client.createIfAbsent(PersistentVolume.TYPE, "", Replicas.blank(selected, second.get(), bytes).annotate(volume));
      events.record(claim, EventType.NORMAL, "ProvisioningSucceeded",
          "Successfully provisioned volume " + name + " on the nodes " + selected + " and " + second.get());
    }
    return true;
  }

  private boolean fail(PersistentVolumeClaim claim, String cause) {
    events.record(claim, EventType.WARNING, "ProvisioningFailed", cause);
    return false;
  }
}

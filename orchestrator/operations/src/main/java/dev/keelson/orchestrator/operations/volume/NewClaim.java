package dev.keelson.orchestrator.operations.volume;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.storage.v1.StorageClass;
import dev.keelson.orchestrator.value.Quantity;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import dev.keelson.orchestrator.volume.VolumeAnnotations;
import dev.keelson.orchestrator.volume.data.BackupRecord;
import dev.keelson.orchestrator.volume.data.LocalStorage;
import dev.keelson.orchestrator.volume.data.Replicas;
import dev.keelson.orchestrator.volume.data.ReplicatedStorage;
import dev.keelson.orchestrator.volume.data.Transfer;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Optional;

/**
 * Creates the objects for a restore into a claim that does not exist. The command creates only the volume, and the
 * driver derives the claim from it, so a killed command cannot leave one without the other.
 */
final class NewClaim {
  private static final String CREATED_BY = "keelson.dev/restored-by";

  private NewClaim() {}

  static PersistentVolume volume(ApiClient client, BackupRecord from, long bytes, ObjectKey claim, Transfer transfer) {
    var volume = PersistentVolume.empty();
    var annotations = volume.editMetadata().setName(PersistentVolumes.nameFor(transfer.id())).editAnnotations();
    annotations.put(VolumeAnnotations.PROVISIONED_BY, VolumeAnnotations.LOCAL_PROVISIONER);
    if (from.sized()) {
      annotations.put(LocalStorage.ENFORCED_SIZE, "true");
    }
    var storageClass = Optional.of(from.storageClass()).filter(name -> !name.isEmpty())
        .flatMap(name -> client.find(StorageClass.TYPE, ObjectKey.of(name)));
    var spec = volume.editSpec().setStorageClassName(from.storageClass())
        .setPersistentVolumeReclaimPolicyText(storageClass.map(StorageClass::reclaimPolicyText).orElse("Retain"))
        .setCapacity(Map.of("storage", new Quantity(BigDecimal.valueOf(bytes), Quantity.Form.BINARY)));
    spec.editAccessModes().texts().addAll(from.accessModes());
    spec.editClaimRef().setApiVersion("v1").setKind("PersistentVolumeClaim")
        .setNamespace(claim.namespace()).setName(claim.name());
    // Only the agent knows the real path, which the commit sets.
    var placed = PersistentVolumes.setLocation(transfer.annotate(volume), transfer.target(),
        PersistentVolumes.unknownPath(volume.name()));
    return storageClass.filter(ReplicatedStorage::isReplicated).isPresent() ? Replicas.NONE.annotate(placed) : placed;
  }

  static Outcome ensure(TransferState state, Map<String, String> labels) {
    var volume = state.volume();
    var present = state.client().find(PersistentVolumeClaim.TYPE, state.claim());
    if (present.isEmpty() && volume.spec().claimRef().uid().isEmpty()) {
      var claim = PersistentVolumeClaim.empty();
      claim.editMetadata().setName(state.claim().name()).editAnnotations().put(CREATED_BY, state.transfer().id());
      claim.editMetadata().setLabels(labels);
      claim.editSpec().setVolumeName(volume.name()).setStorageClassName(volume.spec().storageClassName())
          .setAccessModes(volume.spec().accessModes()).editResources().setRequests(volume.spec().capacity());
      state.client().create(PersistentVolumeClaim.TYPE, state.claim().namespace(), claim);
    } else if (present.filter(claim -> isOwn(state, claim)).isEmpty()) {
      return new Outcome.Refused(
          "another client has created or deleted claim " + state.claim() + "; repeat the restore");
    }
    return Outcome.DONE;
  }

  static void delete(TransferState state) {
    var client = state.client();
    client.find(PersistentVolumeClaim.TYPE, state.claim()).filter(claim -> isOwn(state, claim)).ifPresent(claim ->
        client.deleteIfExists(PersistentVolumeClaim.TYPE, state.claim(), Deletion.defaults().ifUid(claim.uid())));
    client.deleteIfExists(PersistentVolume.TYPE, ObjectKey.of(state.volume()), Deletion.defaults());
  }

  private static boolean isOwn(TransferState state, PersistentVolumeClaim claim) {
    return claim.annotation(CREATED_BY).equals(state.transfer().id());
  }
}

package dev.keelson.orchestrator.rules.storage;

import static dev.keelson.orchestrator.volume.PersistentVolumes.localNode;

import dev.keelson.orchestrator.rules.check.Amounts;
import dev.keelson.orchestrator.rules.check.Difference;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.core.v1.PersistentVolumeField;
import dev.keelson.orchestrator.rules.fields.core.v1.PersistentVolumeSpecField;
import dev.keelson.orchestrator.rules.fields.core.v1.VolumeNodeAffinityField;
import dev.keelson.orchestrator.rules.pod.Scheduling;
import dev.keelson.orchestrator.rules.pod.VolumeClaims;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeSpec;
import dev.keelson.orchestrator.volume.data.Replicas;
import dev.keelson.orchestrator.volume.data.ReplicatedStorage;
import dev.keelson.orchestrator.volume.data.Transfer;
import java.util.List;
import java.util.Set;

/** Validates persistent volumes: each has exactly one source, which must not change. */
final class PersistentVolumes {
  private static final Set<String> POLICIES = Set.of("Delete", "Recycle", "Retain");
  private static final String USE_COMMAND = "; use \"keelson volumes\" to change the copies";

  private PersistentVolumes() {}

  static void check(PersistentVolumeField volume) {
    var spec = volume.spec();
    Values.requiredText(spec.accessModes());
    VolumeClaims.modes(spec.accessModes());
    capacity(spec.capacity());
    Values.supportedIfPresent(spec.persistentVolumeReclaimPolicy(), POLICIES);
    affinity(spec.nodeAffinity());
    VolumeSources.check(spec, volume.metadata().name().text());
    if (!spec.storageClassName().blank()) {
      Values.subdomain(spec.storageClassName());
    }
    Values.supportedIfPresent(spec.volumeMode(), VolumeClaims.VOLUME_MODES);
    VolumeAttributes.checkVolume(spec);
    if (ReplicatedStorage.isReplicated(volume.view())) {
      checkReplicas(volume);
    }
  }

  private static void capacity(FieldValue capacity) {
    Values.requiredText(capacity);
    if (!capacity.key("storage").present() || capacity.size() > 1) {
      capacity.unsupported(capacity.orEmptyMap().node(), List.of("storage"));
    }
    capacity.entries().forEach(Claims::validQuantity);
    capacity.entries().forEach(Amounts::positive);
  }

  private static void affinity(VolumeNodeAffinityField affinity) {
    if (!affinity.present()) {
      return;
    }
    if (affinity.required().present()) {
      Scheduling.nodeSelector(affinity.required());
    } else {
      affinity.required().required("must specify required node constraints");
    }
  }

  /** Returns a copy of the spec with only its volume sources. */
  private static PersistentVolumeSpec sources(PersistentVolumeSpecField spec) {
    return spec.view().copy().removeCapacity().removeAccessModes().removeClaimRef()
        .removePersistentVolumeReclaimPolicy().removeStorageClassName().removeMountOptions().removeVolumeMode()
        .removeNodeAffinity().removeVolumeAttributesClassName();
  }

  static void validateUpdate(PersistentVolumeField volume, PersistentVolumeField old) {
    var spec = volume.spec();
    var before = old.spec();
    boolean moves = commitsTransfer(volume.view(), old.view());
    if (spec.view().isPresent() && before.view().isPresent()) {
      var left = sources(spec);
      var right = sources(before);
      if (!spec.legacyRules() && !before.csi().controllerExpandSecretRef().present() && left.csi().isPresent()) {
        left.csi().removeControllerExpandSecretRef(); // may be added, so that an existing volume can be expanded
      }
      if (moves) {
        left.editLocal().setPath(right.local().path());
      }
      if (!spec.with(left.json()).sameAs(before.with(right.json()))) {
        spec.pseudoField("persistentvolumesource").forbidden("spec.persistentvolumesource is immutable after creation\n"
            + Difference.of(right.json(), left.json()));
      }
    }
    Values.unchanged(spec.volumeMode().shownAs(volume.pseudoField("volumeMode")), before.volumeMode());
    VolumeAttributes.checkVolumeUpdate(spec, before);
    boolean wasReplicated = ReplicatedStorage.isReplicated(old.view());
    if (wasReplicated && !ReplicatedStorage.isReplicated(volume.view())) {
      volume.metadata().annotations().key(Replicas.ANNOTATION).forbidden("may not be removed" + USE_COMMAND);
    }
    boolean mayChangeNodes = wasReplicated || moves;
    if (!mayChangeNodes) {
      VolumeAffinity.validateUpdate(volume, old);
    }
  }

  /** The record decides which copy has the data, so the object must not contradict it. */
  private static void checkReplicas(PersistentVolumeField volume) {
    var replicas = Replicas.of(volume.view());
    if (replicas.isEmpty()) {
      volume.metadata().annotations().key(Replicas.ANNOTATION).forbidden("must be a valid record" + USE_COMMAND);
    } else if (!replicas.get().annotate(volume.view()).spec().nodeAffinity().json()
        .equals(volume.view().spec().nodeAffinity().json())) {
      volume.spec().nodeAffinity().forbidden("must name the nodes with current copies");
    }
  }

  /** Only the update that commits a move or restore may change the node and path of a volume. */
  private static boolean commitsTransfer(PersistentVolume volume, PersistentVolume old) {
    var from = Transfer.of(old).filter(transfer -> transfer.phase() == Transfer.Phase.STOPPING);
    var to = Transfer.of(volume).filter(transfer -> transfer.phase() == Transfer.Phase.COMMITTED);
    return from.isPresent() && to.isPresent() && from.get().id().equals(to.get().id())
        && volume.spec().hasLocal() && localNode(old).isPresent()
        && localNode(volume).equals(from.map(Transfer::target));
  }
}

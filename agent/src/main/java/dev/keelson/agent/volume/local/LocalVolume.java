package dev.keelson.agent.volume.local;

import dev.keelson.agent.volume.home.VolumeHomes;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeMode;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeReclaimPolicy;
import dev.keelson.orchestrator.types.storage.v1.StorageClass;
import dev.keelson.orchestrator.types.storage.v1.VolumeBindingMode;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import dev.keelson.orchestrator.volume.VolumeAnnotations;
import dev.keelson.orchestrator.volume.VolumeClaims;
import dev.keelson.orchestrator.volume.data.LocalStorage;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Builds and checks the objects of the storage class {@code local}, whose volumes are directories of one node. */
final class LocalVolume {
  /** The provisioner's name, by which it recognizes its claims and volumes. */
  static final String PROVISIONER = VolumeAnnotations.LOCAL_PROVISIONER;

  static final String CLASS = "local";

  private static final String IS_DEFAULT = "storageclass.kubernetes.io/is-default-class";

  private LocalVolume() {}

  /** Returns the storage class, whose volumes are created when their pod has a node. */
  static StorageClass storageClass(boolean isDefault) {
    var object = StorageClass.empty().setProvisioner(PROVISIONER)
        .setVolumeBindingMode(VolumeBindingMode.WAIT_FOR_FIRST_CONSUMER)
        .setReclaimPolicy(PersistentVolumeReclaimPolicy.DELETE);
    object.editMetadata().setName(CLASS).editAnnotations().put(IS_DEFAULT, Boolean.toString(isDefault));
    return object;
  }

  static boolean isOwnClass(StorageClass storageClass) {
    return storageClass.name().equals(CLASS);
  }

  static boolean isDefaultClass(StorageClass storageClass) {
    return storageClass.annotation(IS_DEFAULT).equals("true");
  }

  /** Whether a claim says that it waits for a volume on this node. Its author can write these annotations too. */
  static boolean awaitsVolume(PersistentVolumeClaim claim, String node) {
    return claim.annotation(VolumeAnnotations.PROVISIONER).equals(PROVISIONER)
        && VolumeClaims.selectedNode(claim).equals(node)
        && claim.spec().volumeName().isEmpty()
        && !claim.isDeleting();
  }

  /** Returns why no volume can be created for a claim of this class; empty if one can. */
  static Optional<String> unsupportedReason(PersistentVolumeClaim claim, StorageClass storageClass) {
    var name = storageClass.name();
    var provisioner = storageClass.provisioner();
    var spec = claim.spec();
    if (!provisioner.equals(PROVISIONER)) {
      return Optional.of("storage class \"" + name + "\" has the provisioner " + provisioner + ", not " + PROVISIONER);
    }
    var enforced = storageClass.parameters().getOrZero(LocalStorage.ENFORCE_SIZE);
    if (!List.of("", "true", "false").contains(enforced)) {
      return Optional.of("storage class \"" + name + "\" has enforceSize \"" + enforced + "\"; use true or false");
    }
    if (spec.volumeMode() == PersistentVolumeMode.BLOCK) {
      return Optional.of("volumes of the class " + name + " are directories, not block devices");
    }
    if (!spec.selector().isEmpty()) {
      return Optional.of("a new volume has no labels that the claim's selector could match; remove the selector");
    }
    if (spec.hasDataSource() || spec.hasDataSourceRef()) {
      return Optional.of("storage class \"" + name + "\" creates only empty volumes; remove the dataSource");
    }
    if (!spec.volumeAttributesClassName().orElse("").isEmpty()) {
      return Optional.of("volumes of the class " + name + " are directories without attributes such as IOPS; create the"
          + " claim without volumeAttributesClassName");
    }
    return Optional.empty();
  }

  static PersistentVolume of(PersistentVolumeClaim claim, StorageClass storageClass, String node, Path home) {
    boolean sized = LocalStorage.isSized(storageClass);
    var volume = PersistentVolumes.provisioned(claim, storageClass);
    if (sized) {
      VolumeAnnotations.put(volume, LocalStorage.ENFORCED_SIZE, "true");
    }
    return PersistentVolumes.setLocation(volume, node, VolumeHomes.data(home, sized).toString());
  }
}

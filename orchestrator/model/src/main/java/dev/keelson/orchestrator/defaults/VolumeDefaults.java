package dev.keelson.orchestrator.defaults;

import dev.keelson.orchestrator.types.core.v1.AzureDataDiskCachingMode;
import dev.keelson.orchestrator.types.core.v1.AzureDataDiskKind;
import dev.keelson.orchestrator.types.core.v1.AzureDiskVolumeSource;
import dev.keelson.orchestrator.types.core.v1.DownwardAPIVolumeFile;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaimPhase;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaimSpec;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeMode;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumePhase;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeReclaimPolicy;
import dev.keelson.orchestrator.types.core.v1.RBDVolumeSource;
import dev.keelson.orchestrator.types.core.v1.ScaleIOVolumeSource;
import dev.keelson.orchestrator.types.core.v1.Volume;
import dev.keelson.orchestrator.types.core.v1.VolumeProjection;
import dev.keelson.orchestrator.types.core.v1.VolumeSource;

/** The defaults of volumes and claims. */
public final class VolumeDefaults {
  private static final int FILE_MODE = 0644;

  private static final int TOKEN_SECONDS = 3600;

  private VolumeDefaults() {}

  static void volume(Volume volume) {
    if (volume.json().propertyStream()
        .allMatch(field -> field.getKey().equals(Volume.NAME_FIELD) || field.getValue().isNull())) {
      volume.editEmptyDir();
    }
    sources(volume.asVolumeSource());
    volume.secret().toOptional().ifPresent(files -> files.setDefaultModeIfUnset(FILE_MODE));
    volume.configMap().toOptional().ifPresent(files -> files.setDefaultModeIfUnset(FILE_MODE));
    volume.downwardAPI().toOptional().ifPresent(files -> files.setDefaultModeIfUnset(FILE_MODE));
    volume.projected().toOptional().ifPresent(files -> files.setDefaultModeIfUnset(FILE_MODE));
    volume.downwardAPI().items().forEach(VolumeDefaults::file);
    volume.projected().sources().forEach(VolumeDefaults::projection);
    volume.ephemeral().volumeClaimTemplate().toOptional().ifPresent(template -> claimSpec(template.editSpec()));
    volume.image().toOptional().ifPresent(image -> image.setPullPolicyIfUnset(ImageName.pullPolicy(image.reference())));
  }

  private static void projection(VolumeProjection source) {
    source.serviceAccountToken().toOptional().ifPresent(token -> token.setExpirationSecondsIfUnset(TOKEN_SECONDS));
    source.downwardAPI().items().forEach(VolumeDefaults::file);
  }

  private static void file(DownwardAPIVolumeFile file) {
    ContainerDefaults.references(file.fieldRef(), file.resourceFieldRef());
  }

  /** Defaults the volume sources that pods and persistent volumes share. */
  private static void sources(VolumeSource source) {
    if (source.hasHostPath() && !source.hostPath().hasType()) {
      source.hostPath().setTypeText("");
    }
    source.iscsi().toOptional().ifPresent(disk -> disk.setIscsiInterfaceIfUnset("default"));
    source.rbd().toOptional().ifPresent(VolumeDefaults::rbd);
    source.azureDisk().toOptional().ifPresent(VolumeDefaults::azureDisk);
    source.scaleIO().toOptional().ifPresent(VolumeDefaults::scaleIo);
  }

  private static void rbd(RBDVolumeSource disk) {
    disk.setPoolIfUnset("rbd");
    disk.setUserIfUnset("admin");
    disk.setKeyringIfUnset("/etc/ceph/keyring");
  }

  private static void azureDisk(AzureDiskVolumeSource disk) {
    if (!disk.hasCachingMode()) {
      disk.setCachingMode(AzureDataDiskCachingMode.READ_WRITE);
    }
    if (!disk.hasFsType()) {
      disk.setFsType("ext4");
    }
    disk.setReadOnlyIfUnset(false);
    if (!disk.hasKind()) {
      disk.setKind(AzureDataDiskKind.SHARED);
    }
  }

  private static void scaleIo(ScaleIOVolumeSource disk) {
    disk.setStorageModeIfUnset("ThinProvisioned");
    disk.setFsTypeIfUnset("xfs");
  }

  public static void persistentVolume(PersistentVolume volume) {
    var spec = volume.editSpec();
    sources(VolumeSource.of(spec.json()));
    ResourceDefaults.round(spec.capacity());
    spec.setPersistentVolumeReclaimPolicyIfUnset(PersistentVolumeReclaimPolicy.RETAIN);
    spec.setVolumeModeIfUnset(PersistentVolumeMode.FILESYSTEM);
    volume.editStatus().setPhaseIfUnset(PersistentVolumePhase.PENDING);
  }

  public static void claim(PersistentVolumeClaim claim) {
    claimSpec(claim.editSpec());
    var status = claim.editStatus();
    status.setPhaseIfUnset(PersistentVolumeClaimPhase.PENDING);
    ResourceDefaults.round(status.capacity());
    ResourceDefaults.round(status.allocatedResources());
  }

  private static void claimSpec(PersistentVolumeClaimSpec spec) {
    var resources = spec.editResources();
    ResourceDefaults.round(resources.limits());
    ResourceDefaults.round(resources.requests());
    spec.setVolumeModeIfUnset(PersistentVolumeMode.FILESYSTEM);
  }
}

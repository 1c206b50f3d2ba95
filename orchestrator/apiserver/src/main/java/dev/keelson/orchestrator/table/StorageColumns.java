package dev.keelson.orchestrator.table;

import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.storage.v1.CSIDriver;
import dev.keelson.orchestrator.types.storage.v1.CSINode;
import dev.keelson.orchestrator.types.storage.v1.CSIStorageCapacity;
import dev.keelson.orchestrator.types.storage.v1.StorageClass;
import dev.keelson.orchestrator.types.storage.v1.TokenRequest;
import dev.keelson.orchestrator.types.storage.v1.VolumeAttachment;
import dev.keelson.orchestrator.types.storage.v1.VolumeAttributesClass;
import java.util.List;
import java.util.Map;

/** The columns of volumes, claims, classes and drivers. */
public final class StorageColumns {
  private static final Map<String, String> MODES =
      Map.of("ReadWriteOnce", "RWO", "ReadOnlyMany", "ROX", "ReadWriteMany", "RWX", "ReadWriteOncePod", "RWOP");

  /** The order in which {@code kubectl} prints access modes. */
  private static final List<String> MODE_ORDER =
      List.of("ReadWriteOnce", "ReadOnlyMany", "ReadWriteMany", "ReadWriteOncePod");

  public static final TableConverter PERSISTENT_VOLUME = Columns.named(PersistentVolume::of)
      .text("Capacity", volume -> volume.spec().capacity().texts().getOrZero("storage"))
      .text("Access Modes", volume -> modes(volume.spec().accessModes().texts()))
      .text("Reclaim Policy", volume -> volume.spec().persistentVolumeReclaimPolicyText())
      .text("Status", volume -> volume.isDeleting() ? "Terminating" : volume.status().phaseText())
      .text("Claim", StorageColumns::claim)
      .text("StorageClass", volume -> storageClass(volume, volume.spec().storageClassName()))
      .text("VolumeAttributesClass", Cells.UNSET, volume -> volume.spec().volumeAttributesClassName().orElse(""))
      .text("Reason", volume -> volume.status().reason())
      .age()
      .text("VolumeMode", Cells.UNSET, volume -> volume.spec().volumeModeText()).wide().table();
  public static final TableConverter PERSISTENT_VOLUME_CLAIM = Columns.named(PersistentVolumeClaim::of)
      .text("Status", claim -> claim.isDeleting() ? "Terminating" : claim.status().phaseText())
      .text("Volume", claim -> claim.spec().volumeName())
      .text("Capacity", claim -> bound(claim) ? claim.status().capacity().texts().getOrZero("storage") : "")
      .text("Access Modes", claim -> bound(claim) ? modes(claim.status().accessModes().texts()) : "")
      .text("StorageClass", claim -> storageClass(claim, claim.spec().storageClassName().orElse("")))
      .text("VolumeAttributesClass", Cells.UNSET, claim -> claim.spec().volumeAttributesClassName().orElse(""))
      .age()
      .text("VolumeMode", Cells.UNSET, claim -> claim.spec().volumeModeText()).wide().table();
  public static final TableConverter STORAGE_CLASS = Columns.of(StorageClass::of)
      .name(StorageColumns::className)
      .text("Provisioner", StorageClass::provisioner)
      .text("ReclaimPolicy", "Delete", StorageClass::reclaimPolicyText)
      .text("VolumeBindingMode", "Immediate", StorageClass::volumeBindingModeText)
      .flag("AllowVolumeExpansion", storageClass -> storageClass.allowVolumeExpansion().orElse(false))
      .age().table();
  public static final TableConverter VOLUME_ATTRIBUTES_CLASS = Columns.named(VolumeAttributesClass::of)
      .text("DriverName", VolumeAttributesClass::driverName)
      .age().table();

  public static final TableConverter CSI_NODE = Columns.named(CSINode::of)
      .number("Drivers", node -> node.spec().drivers().size())
      .age().table();
  public static final TableConverter CSI_DRIVER = Columns.named(CSIDriver::of)
      .flag("AttachRequired", driver -> driver.spec().attachRequired().orElse(true))
      .flag("PodInfoOnMount", driver -> driver.spec().podInfoOnMount().orElse(false))
      .flag("StorageCapacity", driver -> driver.spec().storageCapacity().orElse(false))
      .text("TokenRequests", driver ->
          driver.spec().tokenRequests().isEmpty() ? Cells.UNSET
              : Cells.joined(driver.spec().tokenRequests(), TokenRequest::audience))
      .flag("RequiresRepublish", driver -> driver.spec().requiresRepublish().orElse(false))
      .text("Modes", driver -> Cells.orNone(String.join(",", driver.spec().volumeLifecycleModes())))
      .age().table();
  public static final TableConverter CSI_STORAGE_CAPACITY = Columns.named(CSIStorageCapacity::of)
      .text("StorageClassName", CSIStorageCapacity::storageClassName)
      .text("Capacity", Cells.UNSET, CSIStorageCapacity::capacityText).table();
  public static final TableConverter VOLUME_ATTACHMENT = Columns.named(VolumeAttachment::of)
      .text("Attacher", attachment -> attachment.spec().attacher())
      .text("PV", attachment -> attachment.spec().source().persistentVolumeName().orElse(""))
      .text("Node", attachment -> attachment.spec().nodeName())
      .flag("Attached", attachment -> attachment.status().attached())
      .age().table();

  private StorageColumns() {}

  /** The annotation has precedence over the newer field. */
  private static String storageClass(ApiObject object, String field) {
    return Cells.or(object.annotation("volume.beta.kubernetes.io/storage-class"), field);
  }

  private static boolean bound(PersistentVolumeClaim claim) {
    return !claim.spec().volumeName().isEmpty();
  }

  private static String claim(PersistentVolume volume) {
    var claim = volume.spec().claimRef();
    return claim.isPresent() ? claim.namespace() + "/" + claim.name() : "";
  }

  private static String modes(List<String> given) {
    return String.join(",", MODE_ORDER.stream().filter(given::contains).map(MODES::get).toList());
  }

  private static String className(StorageClass storageClass) {
    var isDefault = storageClass.annotation("storageclass.kubernetes.io/is-default-class").equals("true")
        || storageClass.annotation("storageclass.beta.kubernetes.io/is-default-class").equals("true");
    return isDefault ? storageClass.name() + " (default)" : storageClass.name();
  }
}

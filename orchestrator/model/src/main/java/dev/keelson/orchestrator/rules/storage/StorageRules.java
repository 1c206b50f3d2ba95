package dev.keelson.orchestrator.rules.storage;

import static dev.keelson.orchestrator.rules.check.MetadataRule.PREFIX_RECHECKED;
import static dev.keelson.orchestrator.rules.check.MetadataRule.STATUS_RECHECKS_PREFIX;

import dev.keelson.orchestrator.rules.check.KindRules;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.core.v1.PersistentVolumeClaimField;
import dev.keelson.orchestrator.rules.fields.core.v1.PersistentVolumeField;
import dev.keelson.orchestrator.rules.fields.storage.v1.CSIDriverField;
import dev.keelson.orchestrator.rules.fields.storage.v1.CSINodeField;
import dev.keelson.orchestrator.rules.fields.storage.v1.CSIStorageCapacityField;
import dev.keelson.orchestrator.rules.fields.storage.v1.StorageClassField;
import dev.keelson.orchestrator.rules.fields.storage.v1.VolumeAttachmentField;
import dev.keelson.orchestrator.rules.fields.storage.v1.VolumeAttributesClassField;
import dev.keelson.orchestrator.rules.pod.VolumeClaims;

/** The rules of volumes, claims, classes and drivers. */
public final class StorageRules {
  public static final KindRules<?> PERSISTENT_VOLUME =
      KindRules.of(PersistentVolumeField::of, PersistentVolumes::check, PersistentVolumes::validateUpdate)
          .with(PREFIX_RECHECKED);
  public static final KindRules<?> PERSISTENT_VOLUME_CLAIM =
      KindRules.of(PersistentVolumeClaimField::of, VolumeClaims::check)
          .withUpdateCheck(Claims::validateUpdate).status(Claims::validateStatusUpdate).with(PREFIX_RECHECKED);
  public static final KindRules<?> STORAGE_CLASS =
      KindRules.of(StorageClassField::of, StorageClasses::check, StorageClasses::validateUpdate).with(PREFIX_RECHECKED);
  public static final KindRules<?> VOLUME_ATTRIBUTES_CLASS =
      KindRules.of(VolumeAttributesClassField::of, VolumeAttributes::check, VolumeAttributes::validateUpdate)
          .with(PREFIX_RECHECKED);
  public static final KindRules<?> VOLUME_ATTACHMENT = KindRules.of(VolumeAttachmentField::of,
      Attachments::validateCreate)
      .withUpdateCheck(Attachments::validateUpdate).with(PREFIX_RECHECKED).with(STATUS_RECHECKS_PREFIX);
  public static final KindRules<?> CSI_DRIVER =
      KindRules.of(CSIDriverField::of, StorageClasses::driver, StorageClasses::validateDriverUpdate);
  public static final KindRules<?> CSI_NODE =
      KindRules.of(CSINodeField::of, StorageClasses::node, StorageClasses::validateNodeUpdate).with(PREFIX_RECHECKED);
  public static final KindRules<?> CSI_STORAGE_CAPACITY =
      KindRules.of(CSIStorageCapacityField::of, StorageClasses::capacity,
              (capacity, old) -> Values.unchangedFields(old, capacity.nodeTopology(), capacity.storageClassName()))
          .with(PREFIX_RECHECKED);

  private StorageRules() {}

  /** Checks the spec of a StatefulSet's claim template. */
  public static void claimTemplate(PersistentVolumeClaimField template) {
    VolumeClaims.check(template);
  }
}

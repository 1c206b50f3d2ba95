package dev.keelson.orchestrator.rules.pod;

import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.core.v1.AzureDiskVolumeSourceField;
import dev.keelson.orchestrator.rules.fields.core.v1.FCVolumeSourceField;
import dev.keelson.orchestrator.rules.fields.core.v1.FlockerVolumeSourceField;
import dev.keelson.orchestrator.rules.fields.core.v1.GCEPersistentDiskVolumeSourceField;
import dev.keelson.orchestrator.rules.fields.core.v1.ISCSIVolumeSourceField;
import dev.keelson.orchestrator.rules.fields.core.v1.LocalObjectReferenceField;
import dev.keelson.orchestrator.rules.fields.core.v1.VolumeField;
import dev.keelson.orchestrator.types.core.v1.Volume;
import java.util.List;
import java.util.stream.Stream;

/** Validates the formats in volume sources of network storage, beyond their required fields. */
public final class InTreeVolumes {
  private static final String REGISTRY_MESSAGE = "must be a host:port pair or multiple pairs separated by commas";
  /** The highest partition number or LUN. */
  private static final int NUMBER_MAX = 255;
  private static final int TENANT_LENGTH_MAX = 64;
  private static final int INTERFACE_LENGTH_MAX = 64;

  private InTreeVolumes() {}

  static void check(String type, VolumeField volume) {
    if (volume.legacyRules()) {
      return;
    }
    switch (type) {
      case Volume.NFS_FIELD -> {
        if (!volume.nfs().pathField().text().startsWith("/")) {
          volume.nfs().pathField().invalid("must be an absolute path");
        }
      }
      case Volume.ISCSI_FIELD -> iscsi(volume.iscsi(), "must be valid format starting with iqn, eui, or naa");
      case Volume.GCE_PERSISTENT_DISK_FIELD -> partition(gceDisk(volume).partition());
      case Volume.AWS_ELASTIC_BLOCK_STORE_FIELD -> partition(volume.awsElasticBlockStore().partition());
      case Volume.QUOBYTE_FIELD -> {
        var registry = volume.quobyte().registry();
        if (registry.blank()) {
          registry.required(REGISTRY_MESSAGE);
        } else if (volume.quobyte().tenant().text().length() > TENANT_LENGTH_MAX) {
          volume.quobyte().tenant().required("must be a UUID and may not exceed a length of 64 characters");
        } else if (!registry.text().contains(":")) {
          registry.invalid(REGISTRY_MESSAGE);
        }
      }
      case Volume.FC_FIELD -> fibreChannel(volume.fc());
      case Volume.FLOCKER_FIELD -> flocker(volume.flocker());
      case Volume.PHOTON_PERSISTENT_DISK_FIELD -> Values.requiredText(volume.photonPersistentDisk().pdID());
      case Volume.AZURE_DISK_FIELD -> azureDisk(volume.azureDisk());
      case Volume.CINDER_FIELD -> secretName(volume.cinder().secretRef());
      case Volume.STORAGEOS_FIELD -> {
        var source = volume.storageos();
        secretName(source.secretRef());
        Values.requiredText(source.volumeName());
        Stream.of(source.volumeName(), source.volumeNamespace()).filter(name -> !name.blank()).forEach(Values::label);
      }
      case Volume.GIT_REPO_FIELD -> {
        Values.requiredText(volume.gitRepo().repository());
        Paths.descending(volume.gitRepo().directory());
      }
      case Volume.FLEX_VOLUME_FIELD -> volume.flexVolume().options().keys().stream()
          .filter(key -> key.matches("(?is)([^/]*\\.)?(kubernetes|k8s)\\.io(/.*)?"))
          .forEach(key -> volume.flexVolume().options().key(key)
              .invalid(key, "kubernetes.io and k8s.io namespaces are reserved"));
      default -> { }
    }
  }

  static GCEPersistentDiskVolumeSourceField gceDisk(VolumeField volume) {
    return volume.gcePersistentDisk().shownAs(volume.pseudoField("persistentDisk"));
  }

  private static void partition(FieldValue partition) {
    if (partition.number() != 0) {
      Values.between(partition, 1, NUMBER_MAX);
    }
  }

  private static void secretName(LocalObjectReferenceField secret) {
    if (secret.present()) {
      Values.requiredText(secret.name());
    }
  }

  /** @param badName the error for a name without a known prefix */
  static void iscsi(ISCSIVolumeSourceField source, String badName) {
    var target = Stream.of(source.iqn()).filter(name -> !name.blank());
    var initiator = source.initiatorName().shownAs(source.pseudoField("initiatorname"));
    Stream.concat(target, Stream.of(initiator).filter(FieldValue::present))
        .filter(name -> Stream.of("iqn", "eui", "naa").noneMatch(name.text()::startsWith))
        .forEach(name -> name.invalid(badName));
    Values.between(source.lun(), 0, NUMBER_MAX);
    if ((source.chapAuthDiscovery().flag() || source.chapAuthSession().flag()) && !source.secretRef().present()) {
      source.secretRef().required("");
    }
  }

  /** Checks the length of the interface name, {@code volume:portal}, of a volume with its own initiator. */
  public static void iscsiInterface(ISCSIVolumeSourceField source, String volumeName, FieldValue errorField) {
    if (!source.legacyRules() && source.initiatorName().present()
        && (volumeName + ":" + source.targetPortal().text()).length() > INTERFACE_LENGTH_MAX) {
      errorField.invalid("Total length of <volume name>:<iscsi.targetPortal> must be under 64 characters if"
          + " iscsi.initiatorName is specified.");
    }
  }

  private static void flocker(FlockerVolumeSourceField source) {
    var name = source.datasetName();
    if (name.blank() && source.datasetUUID().blank()) {
      source.required("one of datasetName and datasetUUID is required");
    } else if (!name.blank() && !source.datasetUUID().blank()) {
      source.invalid("resource", "datasetName and datasetUUID can not be specified simultaneously");
    }
    if (name.text().contains("/")) {
      name.invalid("must not contain '/'");
    }
  }

  private static void fibreChannel(FCVolumeSourceField source) {
    var targets = source.targetWWNs();
    if (targets.blank() && source.wwids().blank()) {
      targets.required("must specify either targetWWNs or wwids, but not both");
    } else if (!targets.blank() && !source.wwids().blank()) {
      targets.invalid("targetWWNs and wwids can not be specified simultaneously");
    }
    if (!targets.blank() && !source.lun().present()) {
      source.lun().required("lun is required if targetWWNs is specified");
    } else if (!targets.blank()) {
      Values.between(source.lun(), 0, NUMBER_MAX);
    }
  }

  private static void azureDisk(AzureDiskVolumeSourceField source) {
    Values.supportedIfPresent(source.cachingMode(), List.of("None", "ReadOnly", "ReadWrite"));
    Values.supportedIfPresent(source.kind(), List.of("Dedicated", "Managed", "Shared"));
    var uri = source.diskURI();
    boolean managed = source.kind().is("Managed");
    if (!uri.text().startsWith(managed ? "/subscriptions/" : "https://")) {
      uri.unsupported(List.of(managed
          ? "/subscriptions/{sub-id}/resourcegroups/{group-name}/providers/microsoft.compute/disks/{disk-id}"
          : "https://{account-name}.blob.core.windows.net/{container-name}/{disk-name}.vhd"));
    }
  }
}

package dev.keelson.orchestrator.rules.pod;

import dev.keelson.orchestrator.rules.check.Amounts;
import dev.keelson.orchestrator.rules.check.DriverNames;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.ListField;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.core.v1.CSIVolumeSourceField;
import dev.keelson.orchestrator.rules.fields.core.v1.DownwardAPIVolumeSourceField;
import dev.keelson.orchestrator.rules.fields.core.v1.EphemeralVolumeSourceField;
import dev.keelson.orchestrator.rules.fields.core.v1.HostPathVolumeSourceField;
import dev.keelson.orchestrator.rules.fields.core.v1.KeyToPathField;
import dev.keelson.orchestrator.rules.fields.core.v1.VolumeField;
import dev.keelson.orchestrator.rules.meta.ClaimTemplates;
import dev.keelson.orchestrator.types.core.v1.Volume;
import dev.keelson.orchestrator.value.Names;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Validates the volumes of a pod: each needs a name and exactly one source. */
final class Volumes {
  /** In Kubernetes' order: of several sources, the first counts and the others are errors. */
  private static final List<String> TYPES = List.of(Volume.EMPTY_DIR_FIELD, Volume.HOST_PATH_FIELD,
      Volume.GIT_REPO_FIELD, Volume.GCE_PERSISTENT_DISK_FIELD, Volume.AWS_ELASTIC_BLOCK_STORE_FIELD,
      Volume.SECRET_FIELD, Volume.NFS_FIELD, Volume.ISCSI_FIELD, Volume.GLUSTERFS_FIELD, Volume.FLOCKER_FIELD,
      Volume.PERSISTENT_VOLUME_CLAIM_FIELD, Volume.RBD_FIELD, Volume.CINDER_FIELD, Volume.CEPHFS_FIELD,
      Volume.QUOBYTE_FIELD, Volume.DOWNWARD_API_FIELD, Volume.FC_FIELD, Volume.FLEX_VOLUME_FIELD,
      Volume.CONFIG_MAP_FIELD, Volume.AZURE_FILE_FIELD, Volume.VSPHERE_VOLUME_FIELD,
      Volume.PHOTON_PERSISTENT_DISK_FIELD, Volume.PORTWORX_VOLUME_FIELD, Volume.AZURE_DISK_FIELD,
      Volume.STORAGEOS_FIELD, Volume.PROJECTED_FIELD, Volume.SCALE_IO_FIELD, Volume.CSI_FIELD, Volume.EPHEMERAL_FIELD,
      Volume.IMAGE_FIELD);
  private static final Map<String, String> MISSPELLED =
      Map.of(Volume.CEPHFS_FIELD, "cephFS", Volume.DOWNWARD_API_FIELD, "downwarAPI");

  private static final Set<String> HOST_PATH_TYPES = Set.of("", "DirectoryOrCreate", "Directory", "FileOrCreate",
      "File", "Socket", "CharDevice", "BlockDevice");

  private Volumes() {}

  /** Checks the volumes, and returns the valid ones, which containers may mount. */
  static VolumeNames check(ListField<VolumeField> volumes, boolean isPod) {
    var names = new HashSet<String>();
    var blocks = new HashSet<String>();
    var images = new HashSet<String>();
    var emptyDirs = new HashSet<String>();
    for (var volume : volumes) {
      int errors = volume.errorCount();
      source(volume);
      var name = volume.name();
      InTreeVolumes.iscsiInterface(volume.iscsi(), name.text(), name);
      Values.required(name, Values::label);
      if (names.contains(name.text())) {
        name.duplicate();
      }
      if (volume.errorCount() > errors) {
        continue; // mounts of an invalid volume are errors too
      }
      names.add(name.text());
      if (volume.persistentVolumeClaim().present() || volume.ephemeral().present()) {
        blocks.add(name.text());
      }
      if (volume.image().present()) {
        images.add(name.text());
        if (isPod) {
          Values.requiredText(volume.image().reference()); // a webhook may add it to a template's pods
        }
      }
      if (volume.emptyDir().present()) {
        emptyDirs.add(name.text());
      }
    }
    return new VolumeNames(names, blocks, images, emptyDirs);
  }

  /** Checks the claim names of ephemeral volumes, which are {@code pod-volume}. */
  static void claimNames(ListField<VolumeField> volumes, String pod) {
    if (volumes.legacyRules() || pod.isEmpty()) {
      return;
    }
    for (var volume : volumes) {
      var name = volume.name();
      if (volume.ephemeral().present() && !name.blank() && types(volume).getFirst().equals(Volume.EPHEMERAL_FIELD)) {
        var claim = pod + "-" + name.text();
        Names.subdomainErrors(claim).forEach(problem -> name.invalid("PVC name \"" + claim + "\": " + problem));
      }
    }
  }

  private static List<String> types(VolumeField volume) {
    return TYPES.stream().filter(volume.node()::hasNonNull).toList();
  }

  private static void source(VolumeField volume) {
    var sources = types(volume);
    if (sources.isEmpty()) {
      volume.required("must specify a volume type");
      return;
    }
    sources.stream().skip(1)
        .map(other -> volume.at(other).shownAs(volume.pseudoField(MISSPELLED.getOrDefault(other, other))))
        .forEach(other -> other.forbidden("may not specify more than 1 volume type"));
    source(volume, sources.getFirst());
  }

  static void source(VolumeField volume, String type) {
    requiredFields(volume, type).forEach(Values::requiredText);
    switch (type) {
      case Volume.EMPTY_DIR_FIELD -> sizeLimit(volume.emptyDir().sizeLimit());
      case Volume.HOST_PATH_FIELD -> hostPath(volume.hostPath());
      case Volume.SECRET_FIELD -> files(volume.secret().defaultMode(), volume.secret().itemsField());
      case Volume.CONFIG_MAP_FIELD -> files(volume.configMap().defaultMode(), volume.configMap().itemsField());
      case Volume.DOWNWARD_API_FIELD -> downward(volume.downwardAPI());
      case Volume.PROJECTED_FIELD -> Projections.check(volume.projected());
      case Volume.CSI_FIELD -> csi(volume.csi());
      case Volume.EPHEMERAL_FIELD -> ephemeral(volume.ephemeral());
      case Volume.IMAGE_FIELD ->
          Values.supported(volume.image().pullPolicy(), Set.of("Always", "IfNotPresent", "Never"));
      default -> InTreeVolumes.check(type, volume);
    }
  }

  private static List<FieldValue> requiredFields(VolumeField volume, String type) {
    return switch (type) {
      case Volume.GCE_PERSISTENT_DISK_FIELD -> List.of(InTreeVolumes.gceDisk(volume).pdName());
      case Volume.AWS_ELASTIC_BLOCK_STORE_FIELD -> List.of(volume.awsElasticBlockStore().volumeID());
      case Volume.NFS_FIELD -> List.of(volume.nfs().server(), volume.nfs().pathField());
      case Volume.ISCSI_FIELD -> List.of(volume.iscsi().targetPortal(), volume.iscsi().iqn());
      case Volume.GLUSTERFS_FIELD -> List.of(volume.glusterfs().endpoints(), volume.glusterfs().pathField());
      case Volume.RBD_FIELD -> List.of(volume.rbd().monitors(), volume.rbd().image());
      case Volume.QUOBYTE_FIELD -> volume.legacyRules() // InTreeVolumes, which requires the registry, is skipped then
          ? List.of(volume.quobyte().registry(), volume.quobyte().volume()) : List.of(volume.quobyte().volume());
      case Volume.FLEX_VOLUME_FIELD -> List.of(volume.flexVolume().driver());
      case Volume.CEPHFS_FIELD -> List.of(volume.cephfs().monitors());
      case Volume.AZURE_FILE_FIELD -> List.of(volume.azureFile().secretName(), volume.azureFile().shareName());
      case Volume.VSPHERE_VOLUME_FIELD -> List.of(volume.vsphereVolume().volumePath());
      case Volume.AZURE_DISK_FIELD -> List.of(volume.azureDisk().diskName(), volume.azureDisk().diskURI());
      case Volume.PORTWORX_VOLUME_FIELD -> List.of(volume.portworxVolume().volumeID());
      case Volume.SCALE_IO_FIELD ->
          List.of(volume.scaleIO().gateway(), volume.scaleIO().system(), volume.scaleIO().volumeName());
      case Volume.CINDER_FIELD -> List.of(volume.cinder().volumeID());
      case Volume.PERSISTENT_VOLUME_CLAIM_FIELD -> List.of(volume.persistentVolumeClaim().claimName());
      case Volume.HOST_PATH_FIELD -> List.of(volume.hostPath().pathField());
      case Volume.SECRET_FIELD -> List.of(volume.secret().secretName());
      case Volume.CONFIG_MAP_FIELD -> List.of(volume.configMap().name());
      default -> List.of();
    };
  }

  private static void sizeLimit(FieldValue limit) {
    Amounts.of(limit).filter(size -> !limit.legacyRules() && size.amount().signum() < 0)
        .ifPresent(_ -> limit.forbidden("SizeLimit field must be a valid resource quantity"));
  }

  private static void hostPath(HostPathVolumeSourceField source) {
    if (source.pathField().blank()) {
      return;
    }
    Paths.noBackSteps(source.pathField());
    Values.supported(source.type(), HOST_PATH_TYPES);
  }

  private static void files(FieldValue defaultMode, ListField<KeyToPathField> items) {
    Projections.mode(defaultMode);
    items.forEach(Projections::keyToPath);
  }

  private static void downward(DownwardAPIVolumeSourceField source) {
    Projections.mode(source.defaultMode());
    Projections.downwardFiles(source, source.itemsField());
  }

  private static void csi(CSIVolumeSourceField source) {
    if (source.legacyRules()) {
      Values.requiredText(source.driver());
      return;
    }
    DriverNames.check(source.driver());
    var secret = source.nodePublishSecretRef();
    if (!secret.name().blank()) {
      Values.subdomain(secret.name().shownAs(source.pseudoField("name")));
    } else if (secret.present()) {
      secret.name().required("");
    }
  }

  private static void ephemeral(EphemeralVolumeSourceField source) {
    var template = source.volumeClaimTemplate();
    if (!template.present()) {
      template.required("");
    } else if (!template.legacyRules()) {
      ClaimTemplates.metadata(template);
      VolumeClaims.spec(template.spec(), true);
    } else if (template.spec().accessModes().blank()) {
      template.spec().accessModes().required("at least 1 access mode is required");
    }
  }
}

package dev.keelson.orchestrator.volume;

import dev.keelson.orchestrator.types.core.v1.AzureDiskVolumeSource;
import dev.keelson.orchestrator.types.core.v1.AzureFileVolumeSource;
import dev.keelson.orchestrator.types.core.v1.CSIPersistentVolumeSource;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeAccessMode;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeSpec;
import dev.keelson.orchestrator.types.core.v1.SecretReference;
import dev.keelson.orchestrator.types.core.v1.Volume;
import dev.keelson.orchestrator.value.InvalidValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Translates the volume types {@code azureDisk} and {@code azureFile} to their CSI drivers. The drivers and their
 * sidecars do the same translation, so handles and attributes must be exactly those of Kubernetes.
 */
public final class AzureVolumes {
  public static final String DISK_DRIVER = "disk.csi.azure.com";
  public static final String FILE_DRIVER = "file.csi.azure.com";

  /** The annotation of a CSINode that lists the {@link #PLUGINS} that its node translates, separated by commas. */
  public static final String MIGRATED_PLUGINS = "storage.alpha.kubernetes.io/migrated-plugins";

  private static final String DISK_PLUGIN = "kubernetes.io/azure-disk";
  private static final String FILE_PLUGIN = "kubernetes.io/azure-file";

  /** The names that these types have as provisioners. */
  public static final List<String> PLUGINS = List.of(DISK_PLUGIN, FILE_PLUGIN);

  private static final Map<String, String> DRIVERS = Map.of(DISK_PLUGIN, DISK_DRIVER, FILE_PLUGIN, FILE_DRIVER);
  private static final Pattern ACCOUNT_SECRET = Pattern.compile("azure-storage-account-(.+)-secret");
  private static final String RESOURCE_GROUP = "kubernetes.io/azure-file-resource-group";

  private AzureVolumes() {}

  /** The CSI driver that replaces a provisioner; empty if none does. */
  public static Optional<String> driverReplacing(String provisioner) {
    return Optional.ofNullable(DRIVERS.get(provisioner));
  }

  public static boolean isAzure(Volume volume) {
    return volume.hasAzureDisk() || volume.hasAzureFile();
  }

  private static boolean isAzure(PersistentVolumeSpec spec) {
    return spec.hasAzureDisk() || spec.hasAzureFile();
  }

  /** Returns the entry of {@link #PLUGINS} for the spec's volume type, if it has one. */
  public static Optional<String> plugin(PersistentVolumeSpec spec) {
    return isAzure(spec) ? Optional.of(spec.hasAzureDisk() ? DISK_PLUGIN : FILE_PLUGIN) : Optional.empty();
  }

  /** The spec of a PersistentVolume, with {@code csi} instead of the Azure type. */
  static Optional<PersistentVolumeSpec> translatePersistent(PersistentVolume volume) {
    var original = volume.spec();
    if (!isAzure(original)) {
      return Optional.empty();
    }
    var spec = original.copy().removeAzureDisk().removeAzureFile();
    if (original.hasAzureDisk()) {
      return Optional.of(spec.setCsi(disk(original.azureDisk())));
    }
    var file = original.azureFile();
    var namespace = file.secretNamespace().orElse(original.claimRef().namespace());
    if (namespace.isEmpty()) {
      throw new InvalidValue("could not find a secret namespace in PersistentVolumeSource or ClaimRef; set"
          + " azureFile.secretNamespace");
    }
    return Optional.of(spec.setCsi(
        share(AzureFileVolumeSource.of(file.json()), volume.annotation(RESOURCE_GROUP), volume.name(), namespace)));
  }

  /** The spec of a PersistentVolume that is equivalent to a pod's volume. */
  static Optional<PersistentVolumeSpec> translateInline(Volume volume, String namespace) {
    if (!isAzure(volume)) {
      return Optional.empty();
    }
    boolean isDisk = volume.hasAzureDisk();
    var spec = PersistentVolumeSpec.empty().setAccessModes(
        List.of(isDisk ? PersistentVolumeAccessMode.READ_WRITE_ONCE : PersistentVolumeAccessMode.READ_WRITE_MANY));
    return Optional.of(spec.setCsi(isDisk ? disk(volume.azureDisk())
        : share(volume.azureFile(), "", volume.name(), namespace)));
  }

  private static CSIPersistentVolumeSource disk(AzureDiskVolumeSource disk) {
    var kind = disk.hasKind() ? disk.kindText() : "Managed";
    if (!kind.equalsIgnoreCase("Managed")) {
      throw new InvalidValue("kind(" + kind + ") is not supported in csi migration: " + DISK_DRIVER
          + " serves only managed disks; set azureDisk.kind to Managed, and diskURI to the disk's resource ID");
    }
    var source = source(DISK_DRIVER, disk.diskURI(), disk.readOnly().orElse(false));
    var attributes = source.editVolumeAttributes();
    attributes.put("kind", "Managed");
    if (!disk.cachingModeText().isEmpty()) {
      attributes.put("cachingmode", disk.cachingModeText());
    }
    disk.fsType().ifPresent(type -> {
      attributes.put("fstype", type);
      source.setFsType(type);
    });
    return source;
  }

  private static CSIPersistentVolumeSource share(
      AzureFileVolumeSource file, String resourceGroup, String volumeName, String secretNamespace) {
    var secret = file.secretName();
    var share = file.shareName();
    var generated = ACCOUNT_SECRET.matcher(secret);
    var account = generated.find() ? generated.group(1) : secret;
    var handle = String.join("#", resourceGroup, account, share, volumeName, secretNamespace);
    return source(FILE_DRIVER, handle, file.readOnly()).setVolumeAttributes(Map.of("sharename", share))
        .setNodeStageSecretRef(SecretReference.empty().setName(secret).setNamespace(secretNamespace));
  }

  private static CSIPersistentVolumeSource source(String driver, String handle, boolean readOnly) {
    var source = CSIPersistentVolumeSource.empty().setDriver(driver).setVolumeHandle(handle);
    return readOnly ? source.setReadOnly(true) : source;
  }
}

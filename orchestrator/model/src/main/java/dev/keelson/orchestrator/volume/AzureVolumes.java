package dev.keelson.orchestrator.volume;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.object.Metadata;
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

  /** Whether a pod's volume, or a PersistentVolume's spec, has one of these types. */
  public static boolean isAzure(JsonNode source) {
    return source.has("azureDisk") || source.has("azureFile");
  }

  /** The one of {@link #PLUGINS} that a PersistentVolume's spec has the type of. */
  public static Optional<String> plugin(JsonNode spec) {
    return isAzure(spec) ? Optional.of(spec.has("azureDisk") ? DISK_PLUGIN : FILE_PLUGIN) : Optional.empty();
  }

  /** The spec of a PersistentVolume, with {@code csi} instead of the Azure type. */
  static Optional<JsonNode> persistent(JsonNode volume) {
    if (!(volume.path("spec") instanceof ObjectNode original) || !isAzure(original)) {
      return Optional.empty();
    }
    var spec = original.deepCopy().remove(List.of("azureDisk", "azureFile"));
    if (original.has("azureDisk")) {
      return Optional.of(spec.set("csi", disk(original.path("azureDisk"))));
    }
    var file = original.path("azureFile");
    var namespace = file.path("secretNamespace").asText(original.path("claimRef").path("namespace").asText(""));
    if (namespace.isEmpty()) {
      throw new InvalidValue("could not find a secret namespace in PersistentVolumeSource or ClaimRef; set"
          + " azureFile.secretNamespace");
    }
    return Optional.of(spec.set(
        "csi", share(file, VolumeAnnotations.get(volume, RESOURCE_GROUP), Metadata.name(volume), namespace)));
  }

  /** The spec of a PersistentVolume that is equivalent to a pod's volume. */
  static Optional<JsonNode> inline(JsonNode volume, String namespace) {
    if (!isAzure(volume)) {
      return Optional.empty();
    }
    boolean isDisk = volume.has("azureDisk");
    var spec = JsonNodeFactory.instance.objectNode();
    spec.putArray("accessModes").add(isDisk ? "ReadWriteOnce" : "ReadWriteMany");
    return Optional.of(spec.set("csi", isDisk ? disk(volume.path("azureDisk"))
        : share(volume.path("azureFile"), "", volume.path("name").asText(""), namespace)));
  }

  private static ObjectNode disk(JsonNode disk) {
    var kind = disk.path("kind").asText("Managed");
    if (!kind.equalsIgnoreCase("Managed")) {
      throw new InvalidValue("kind(" + kind + ") is not supported in csi migration: " + DISK_DRIVER
          + " serves only managed disks; set azureDisk.kind to Managed, and diskURI to the disk's resource ID");
    }
    var source = source(DISK_DRIVER, disk.path("diskURI").asText(""), disk);
    var attributes = source.putObject("volumeAttributes").put("kind", "Managed");
    if (!disk.path("cachingMode").asText("").isEmpty()) {
      attributes.set("cachingmode", disk.path("cachingMode"));
    }
    if (disk.hasNonNull("fsType")) {
      attributes.set("fstype", disk.path("fsType"));
      source.set("fsType", disk.path("fsType"));
    }
    return source;
  }

  private static ObjectNode share(JsonNode file, String resourceGroup, String volumeName, String secretNamespace) {
    var secret = file.path("secretName").asText("");
    var share = file.path("shareName").asText("");
    var generated = ACCOUNT_SECRET.matcher(secret);
    var account = generated.find() ? generated.group(1) : secret;
    var handle = String.join("#", resourceGroup, account, share, volumeName, secretNamespace);
    var source = source(FILE_DRIVER, handle, file);
    source.putObject("volumeAttributes").put("sharename", share);
    source.putObject("nodeStageSecretRef").put("name", secret).put("namespace", secretNamespace);
    return source;
  }

  private static ObjectNode source(String driver, String handle, JsonNode original) {
    var source = JsonNodeFactory.instance.objectNode().put("driver", driver).put("volumeHandle", handle);
    return original.path("readOnly").asBoolean() ? source.put("readOnly", true) : source;
  }
}

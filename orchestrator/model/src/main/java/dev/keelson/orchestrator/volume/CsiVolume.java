package dev.keelson.orchestrator.volume;

import dev.keelson.base.Sha256;
import dev.keelson.orchestrator.types.core.v1.CSIPersistentVolumeSource;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeSpec;
import dev.keelson.orchestrator.types.core.v1.Volume;
import dev.keelson.orchestrator.types.storage.v1.VolumeAttachment;
import dev.keelson.orchestrator.value.InvalidValue;
import java.util.Optional;
import java.util.function.Function;

/**
 * A persistent volume that a CSI driver serves. A pod's own {@code csi} volume is not one: it has no handle, and is
 * never attached.
 *
 * @param name the PersistentVolume's name; for an inline volume, its handle
 * @param volumeSpec a PersistentVolume's spec that has {@code csi}; shared, so it must not be changed
 */
public record CsiVolume(String name, PersistentVolumeSpec volumeSpec, Origin origin) {
  /** The start of every {@link #uniqueName}. */
  public static final String NAME_PREFIX = "kubernetes.io/csi/";

  /** Where the volume is described. */
  public enum Origin {
    /** A PersistentVolume with {@code csi}. */
    NATIVE,
    /** A PersistentVolume with {@code azureDisk} or {@code azureFile}. */
    TRANSLATED,
    /** A pod's volume with {@code azureDisk} or {@code azureFile}. */
    INLINE
  }

  /**
   * Reads a PersistentVolume; empty if its type has no CSI driver.
   *
   * @throws InvalidValue if it cannot be translated
   */
  public static Optional<CsiVolume> of(PersistentVolume persistentVolume) {
    var name = persistentVolume.name();
    var spec = persistentVolume.spec();
    return spec.hasCsi() ? Optional.of(new CsiVolume(name, spec, Origin.NATIVE))
        : AzureVolumes.translatePersistent(persistentVolume).map(csi -> new CsiVolume(name, csi, Origin.TRANSLATED));
  }

  /**
   * Reads an item of a pod's {@code spec.volumes}; empty unless it has {@code azureDisk} or {@code azureFile}.
   *
   * @throws InvalidValue if it cannot be translated
   */
  public static Optional<CsiVolume> inline(Volume podVolume, String podNamespace) {
    return AzureVolumes.translateInline(podVolume, podNamespace).map(CsiVolume::ofInlineSpec);
  }

  /** Reads a PersistentVolume; empty if it cannot be translated, which the agent reports when the mount fails. */
  public static Optional<CsiVolume> ofIfValid(PersistentVolume persistentVolume) {
    try {
      return of(persistentVolume);
    } catch (InvalidValue _) {
      return Optional.empty();
    }
  }

  /** Reads a pod's volume like {@link #inline}, but returns empty if it cannot be translated. */
  public static Optional<CsiVolume> inlineIfValid(Volume podVolume, String podNamespace) {
    try {
      return inline(podVolume, podNamespace);
    } catch (InvalidValue _) {
      return Optional.empty();
    }
  }

  /** The volume of a VolumeAttachment; empty if {@code volumes} has no usable PersistentVolume of its name. */
  public static Optional<CsiVolume> ofAttachment(
      VolumeAttachment attachment, Function<String, Optional<PersistentVolume>> volumes) {
    var source = attachment.spec().source();
    return source.hasInlineVolumeSpec() ? Optional.of(ofInlineSpec(source.inlineVolumeSpec()))
        : volumes.apply(source.persistentVolumeName().orElse("")).flatMap(CsiVolume::ofIfValid);
  }

  private static CsiVolume ofInlineSpec(PersistentVolumeSpec spec) {
    return new CsiVolume(spec.csi().volumeHandle(), spec, Origin.INLINE);
  }

  public CSIPersistentVolumeSource csi() {
    return volumeSpec.csi();
  }

  public String driver() {
    return csi().driver();
  }

  public String handle() {
    return csi().volumeHandle();
  }

  /** Its name in a node's {@code status.volumesInUse} and {@code status.volumesAttached}. */
  public String uniqueName() {
    return uniqueName(driver(), handle());
  }

  public static String uniqueName(String driver, String handle) {
    return NAME_PREFIX + driver + "^" + handle;
  }

  public String attachmentName(String node) {
    return attachmentName(driver(), handle(), node);
  }

  public static String attachmentName(String driver, String handle, String node) {
    return "csi-" + sha256(handle + driver + node);
  }

  /** Returns the hexadecimal digest that Kubernetes puts into the names and paths of volumes. */
  public static String sha256(String text) {
    return Sha256.hex(text);
  }
}

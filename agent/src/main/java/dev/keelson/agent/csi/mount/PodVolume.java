package dev.keelson.agent.csi.mount;

import dev.keelson.orchestrator.types.core.v1.CSIPersistentVolumeSource;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeAccessMode;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeMode;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeSpec;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.Volume;
import dev.keelson.orchestrator.view.ListView;
import dev.keelson.orchestrator.volume.CsiVolume;
import java.util.List;
import java.util.Optional;

/**
 * A CSI volume as a pod specifies it.
 *
 * @param name the volume's name in the pod's spec
 * @param ephemeral whether it is a pod's own {@code csi} volume, which is neither attached nor staged
 */
public record PodVolume(Pod pod, String name, CsiVolume volume, Optional<PersistentVolumeClaim> claim,
    boolean ephemeral, boolean readOnly) {
  /** Describes a PersistentVolume; {@code readOnly} is the setting in the pod's spec. */
  public static PodVolume claimed(Pod pod, String name, CsiVolume volume, PersistentVolumeClaim claim,
      boolean readOnly) {
    return new PodVolume(pod, name, volume, Optional.of(claim), false, readOnly || volume.csi().readOnly());
  }

  /** Describes an item of the pod's {@code volumes} that has {@code csi} or a type that is translated to CSI. */
  public static PodVolume inline(Pod pod, Volume item) {
    var name = item.name();
    var translated = CsiVolume.inline(item, pod.namespace());
    var volume = translated.orElseGet(() -> new CsiVolume(name, spec(pod, name, item), CsiVolume.Origin.NATIVE));
    return new PodVolume(pod, name, volume, Optional.empty(), translated.isEmpty(), volume.csi().readOnly());
  }

  private static PersistentVolumeSpec spec(Pod pod, String name, Volume item) {
    var source = CSIPersistentVolumeSource.of(item.csi().copy().json()); // has all fields of the inline source
    source.setVolumeHandle(VolumeId.ephemeral(source.driver(), pod.uid(), name).handle());
    if (source.hasNodePublishSecretRef()) {
      source.editNodePublishSecretRef().setNamespace(pod.namespace());
    }
    return PersistentVolumeSpec.empty().setAccessModes(List.of(PersistentVolumeAccessMode.READ_WRITE_ONCE))
        .setCsi(source);
  }

  Publication publication() {
    return new Publication(pod.uid(), claim.isPresent() ? volume.name() : name,
        new VolumeId(volume.driver(), volume.handle()), block());
  }

  boolean block() {
    return volume.volumeSpec().volumeMode() == PersistentVolumeMode.BLOCK;
  }

  boolean migrated() {
    return volume.origin() != CsiVolume.Origin.NATIVE;
  }

  ListView<PersistentVolumeAccessMode> accessModes() {
    return volume.volumeSpec().accessModes();
  }

  String fsType() {
    return volume.csi().fsType();
  }
}

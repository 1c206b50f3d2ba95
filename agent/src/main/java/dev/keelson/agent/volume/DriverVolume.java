package dev.keelson.agent.volume;

import dev.keelson.agent.csi.CsiFailure;
import dev.keelson.agent.csi.mount.CsiVolumes;
import dev.keelson.agent.csi.mount.PodVolume;
import dev.keelson.agent.pod.environment.ConfigFailure;
import dev.keelson.agent.volume.files.Permissions;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.Volume;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Sets up the volumes of CSI drivers: inline ones, and those that {@link ClaimVolume} passes on. Preparing one only
 * requests it; {@link Volumes} waits for all of a pod's volumes together.
 *
 * <p>A link leads from the volume's name to its mount, so containers can restart without the API. It exists from the
 * request until the pod's release.
 */
record DriverVolume(CsiVolumes csi) implements VolumeKind {
  /** The fields of a pod's volume that select a CSI driver. */
  static final List<String> TYPES = List.of(Volume.CSI_FIELD, Volume.AZURE_DISK_FIELD, Volume.AZURE_FILE_FIELD);

  @Override
  public void prepare(PodDirectory directory, Pod pod, Volume volume) throws ConfigFailure, IOException {
    if (!isReady(pod, volume)) {
      request(directory, PodVolume.inline(pod, volume), true);
    }
  }

  @Override
  public void refresh(PodDirectory directory, Pod pod, Volume volume) throws ConfigFailure, IOException {
    if (isRequested(directory, volume)) {
      request(directory, PodVolume.inline(pod, volume), false);
    }
  }

  void request(PodDirectory directory, PodVolume volume, boolean starting) throws ConfigFailure, IOException {
    var link = Permissions.makeParents(directory.driverLinks().resolve(volume.name()));
    try {
      var target = csi.request(volume, starting);
      if (!Files.isSymbolicLink(link)) {
        Files.createSymbolicLink(link, target);
      }
    } catch (CsiFailure failed) {
      throw new ConfigFailure(failed.text());
    }
  }

  boolean isReady(Pod pod, Volume volume) {
    return csi.isReady(pod.uid(), volume.name());
  }

  boolean isRequested(PodDirectory directory, Volume volume) {
    return Files.isSymbolicLink(link(directory, volume));
  }

  @Override
  public Path volumePath(PodDirectory directory, Volume volume) throws IOException {
    return Files.readSymbolicLink(link(directory, volume));
  }

  private static Path link(PodDirectory directory, Volume volume) {
    return directory.driverLinks().resolve(volume.name());
  }

  @Override
  public boolean isReadOnly(Volume volume) {
    return volume.csi().readOnly().orElse(false) || volume.azureDisk().readOnly().orElse(false)
        || volume.azureFile().readOnly();
  }
}

package dev.keelson.agent.volume;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.csi.CsiFailure;
import dev.keelson.agent.csi.mount.CsiVolumes;
import dev.keelson.agent.csi.mount.PodVolume;
import dev.keelson.agent.pod.environment.ConfigFailure;
import dev.keelson.agent.volume.files.Permissions;
import dev.keelson.orchestrator.object.Metadata;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The volumes of CSI drivers: inline ones, and those that {@link Claim} passes on. Preparing one only requests it;
 * {@link Volumes} waits for all of a pod's together.
 *
 * <p>A link leads from the volume's name to its mount, so containers can restart without the API. It exists from the
 * request until the pod's release.
 */
record DriverVolume(CsiVolumes csi) implements VolumeKind {
  /** The fields of a pod's volume. */
  static final List<String> TYPES = List.of("csi", "azureDisk", "azureFile");

  @Override
  public void prepare(PodDirectory directory, ObjectNode pod, JsonNode volume) throws ConfigFailure, IOException {
    if (!isReady(pod, volume)) {
      request(directory, PodVolume.inline(pod, volume), true);
    }
  }

  @Override
  public void refresh(PodDirectory directory, ObjectNode pod, JsonNode volume) throws ConfigFailure, IOException {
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

  boolean isReady(ObjectNode pod, JsonNode volume) {
    return csi.isReady(Metadata.uid(pod), volume.path("name").asText());
  }

  boolean isRequested(PodDirectory directory, JsonNode volume) {
    return Files.isSymbolicLink(link(directory, volume));
  }

  @Override
  public Path place(PodDirectory directory, JsonNode volume) throws IOException {
    return Files.readSymbolicLink(link(directory, volume));
  }

  private static Path link(PodDirectory directory, JsonNode volume) {
    return directory.driverLinks().resolve(volume.path("name").asText());
  }

  @Override
  public boolean isReadOnly(JsonNode volume) {
    return TYPES.stream().anyMatch(type -> volume.path(type).path("readOnly").asBoolean());
  }
}

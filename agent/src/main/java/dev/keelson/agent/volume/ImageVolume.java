package dev.keelson.agent.volume;

import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.Volume;
import java.io.IOException;
import java.nio.file.Path;

/** {@code image}: the container runtime mounts it, and the image is pulled with that of each container that uses it. */
final class ImageVolume implements VolumeKind {
  @Override
  public void prepare(PodDirectory directory, Pod pod, Volume volume) {}

  @Override
  public Path volumePath(PodDirectory directory, Volume volume) throws IOException {
    throw new IOException("an image volume has no directory on the node");
  }
}

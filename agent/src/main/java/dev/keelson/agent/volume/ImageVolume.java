package dev.keelson.agent.volume;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;

/** {@code image}: the container runtime mounts it, and the image is pulled with that of each container that uses it. */
final class ImageVolume implements VolumeKind {
  @Override
  public void prepare(PodDirectory directory, ObjectNode pod, JsonNode volume) {}

  @Override
  public Path place(PodDirectory directory, JsonNode volume) throws IOException {
    throw new IOException("an image volume has no directory on the node");
  }
}

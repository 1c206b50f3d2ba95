package dev.keelson.agent.volume;

import dev.keelson.orchestrator.types.core.v1.MountPropagationMode;
import java.util.Optional;

/**
 * A file or directory of the node, or the content of an image, that is mounted into a container.
 *
 * @param hostPath empty for an image
 * @param recursiveReadOnly whether what is mounted below it is read-only too
 */
public record MountPoint(String containerPath, String hostPath, boolean readOnly, boolean recursiveReadOnly,
    MountPropagationMode propagation, Optional<ImageSource> image) {
  /** {@code image} is a reference or an id; {@code subPath} is empty for the whole image. */
  public record ImageSource(String image, String subPath) {}

  public MountPoint(String containerPath, String hostPath, boolean readOnly, boolean recursiveReadOnly,
      MountPropagationMode propagation) {
    this(containerPath, hostPath, readOnly, recursiveReadOnly, propagation, Optional.empty());
  }

  public MountPoint notRecursive() {
    return new MountPoint(containerPath, hostPath, readOnly, false, propagation, image);
  }

  /** Returns this mount with an image as its source, which is always read-only. */
  public MountPoint withImage(ImageSource source) {
    return new MountPoint(containerPath, "", true, recursiveReadOnly, propagation, Optional.of(source));
  }
}

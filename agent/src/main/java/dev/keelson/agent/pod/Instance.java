package dev.keelson.agent.pod;

import java.util.Optional;

/**
 * A container as the runtime created it.
 *
 * @param id the container ID, prefixed with the runtime's name: {@code containerd://0f3a...}
 * @param image the reference that the runtime resolved
 * @param imageId the image's digest
 * @param recursiveIfPossible whether its mounts with {@code recursiveReadOnly: IfPossible} are recursive
 * @param user empty if the runtime does not report it, like containerd 1.x
 */
public record Instance(
    String id, String image, String imageId, boolean recursiveIfPossible, Optional<ContainerUser> user) {
  public Instance(String id, String image, String imageId) {
    this(id, image, imageId, false, Optional.empty());
  }
}

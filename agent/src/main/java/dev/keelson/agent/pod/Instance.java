package dev.keelson.agent.pod;

/**
 * A container as the runtime created it.
 *
 * @param id with the runtime's name before it: {@code containerd://0f3a...}
 * @param image the reference that the runtime resolved
 * @param imageId the image's digest
 * @param recursiveIfPossible whether its mounts with {@code recursiveReadOnly: IfPossible} are recursive
 */
public record Instance(String id, String image, String imageId, boolean recursiveIfPossible) {
  public Instance(String id, String image, String imageId) {
    this(id, image, imageId, false);
  }
}

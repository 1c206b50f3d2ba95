package dev.keelson.agent.runtime.gc;

import java.util.List;

/**
 * An image in the container runtime.
 *
 * @param pinned whether it must stay, like the pause image
 */
public record KeptImage(String id, List<String> names, long sizeBytes, boolean pinned) {
  public KeptImage {
    names = List.copyOf(names);
  }
}

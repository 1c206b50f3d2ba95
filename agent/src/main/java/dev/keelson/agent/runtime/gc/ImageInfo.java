package dev.keelson.agent.runtime.gc;

import java.util.List;

/** An image in the container runtime. A pinned one, like the pause image, is never removed. */
public record ImageInfo(String id, List<String> names, long sizeBytes, boolean pinned) {
  public ImageInfo {
    names = List.copyOf(names);
  }
}

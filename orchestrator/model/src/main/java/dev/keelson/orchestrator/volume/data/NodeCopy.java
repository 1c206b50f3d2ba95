package dev.keelson.orchestrator.volume.data;

import static java.util.Objects.requireNonNull;

/**
 * A directory of a node with the data of a volume.
 *
 * @param bytes -1 if it is not measured yet
 */
public record NodeCopy(String volume, Role role, String path, long bytes) {
  public enum Role {
    /** Pods use it, if the PersistentVolume names this node. */
    LIVE,
    /** It was live until a transfer took it out of the reach of pods. */
    SEALED,
    /** A transfer is filling it, or was interrupted in that. It may be incomplete. */
    INCOMING,
    SET_ASIDE
  }

  public NodeCopy {
    requireNonNull(role, "role");
  }

  /** Describes a directory that was set aside. Its name is the volume's, a transfer's id, and perhaps suffixes. */
  public static NodeCopy setAside(String path, long bytes) {
    var parts = name(path).split("\\.", -1);
    return new NodeCopy(parts[0], parts.length > 2 && parts[2].equals("incoming") ? Role.INCOMING : Role.SET_ASIDE,
        path, bytes);
  }

  public String name() {
    return name(path);
  }

  private static String name(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }
}

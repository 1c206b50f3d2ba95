package dev.keelson.agent.stats;

import dev.keelson.agent.linux.FileTree;
import dev.keelson.agent.linux.Footprint;
import dev.keelson.base.file.Mount;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Measures what running containers can write in containerd's directory, where containerd's own statistics miss it. The
 * paths are taken from the overlay mounts; with another runtime or snapshotter, nothing is found.
 */
final class ContainerdFiles {
  private static final Pattern TARGET = Pattern.compile(".*/k8s\\.io/([^/]+)/rootfs");
  private static final Pattern UPPER =
      Pattern.compile("upperdir=(([^,]+)/io\\.containerd\\.snapshotter\\.v1\\.overlayfs/snapshots/\\d+/fs)");

  private final Map<String, OverlayPaths> pathsById = new HashMap<>();

  private record OverlayPaths(Path layer, Path root) {}

  ContainerdFiles(List<Mount> mounts) {
    for (var mount : mounts) {
      var target = TARGET.matcher(mount.target().toString());
      var upper = UPPER.matcher(mount.options());
      if (mount.type().equals("overlay") && target.matches() && upper.find()) {
        pathsById.put(target.group(1), new OverlayPaths(Path.of(upper.group(1)), Path.of(upper.group(2))));
      }
    }
  }

  /** Measures a container's writable layer. Containerd stops measuring one that has a path longer than PATH_MAX. */
  Footprint layer(String id) throws IOException {
    var paths = pathsById.get(id);
    return paths == null ? Footprint.NONE : FileTree.footprint(paths.layer());
  }

  /** Measures a sandbox's {@code /etc/resolv.conf} and {@code /etc/hostname}; zero for any other container. */
  Footprint sandbox(String id) throws IOException {
    var paths = pathsById.get(id);
    return paths == null ? Footprint.NONE
        : FileTree.footprint(paths.root().resolve("io.containerd.grpc.v1.cri/sandboxes").resolve(id));
  }
}

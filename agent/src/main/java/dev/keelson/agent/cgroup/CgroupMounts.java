package dev.keelson.agent.cgroup;

import dev.keelson.base.file.Mount;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Finds where control groups are mounted, from the kernel's list of mounts. */
final class CgroupMounts {
  /** A mount with this root belongs to another cgroup namespace. */
  static final Path FOREIGN_ROOT = Path.of("/..");

  static final Path DEFAULT_ROOT = Path.of("/sys/fs/cgroup");
  private static final Set<String> CONTROLLERS =
      Set.of("cpu", "cpuacct", "cpuset", "memory", "pids", "blkio", "devices", "freezer", "hugetlb", "net_cls",
          "net_prio", "perf_event", "rdma", "misc", "name=systemd");

  private CgroupMounts() {}

  static GroupTree tree(List<Mount> mounts) throws IOException {
    if (isUnified(mounts)) {
      return new CgroupV2Tree(DEFAULT_ROOT);
    }
    var v1MountPoints = v1MountPoints(mounts);
    for (var needed : CgroupCheck.REQUIRED) {
      if (!v1MountPoints.containsKey(needed)) {
        throw new IOException("the " + needed + " cgroup controller is not mounted; mount it under " + DEFAULT_ROOT
            + " in the agent's mount namespace");
      }
    }
    return new CgroupV1Tree(v1MountPoints);
  }

  /** Whether the machine uses version 2. A later mount covers an earlier one. */
  static boolean isUnified(List<Mount> mounts) {
    return mounts.stream().filter(mount -> mount.target().equals(DEFAULT_ROOT)
        && !mount.root().startsWith(FOREIGN_ROOT))
        .reduce((_, later) -> later).filter(mount -> mount.type().equals("cgroup2")).isPresent();
  }

  /**
   * Returns the v1 hierarchies by controller. Prefers {@link #DEFAULT_ROOT}, since a pod's subPath may mount them
   * again.
   */
  static Map<String, Path> v1MountPoints(List<Mount> mounts) {
    var v1MountPoints = new LinkedHashMap<String, Path>();
    for (var mount : mounts) {
      if (mount.type().equals("cgroup") && !mount.root().startsWith(FOREIGN_ROOT)) {
        Stream.of(mount.options().split(",", -1)).filter(CONTROLLERS::contains).forEach(name ->
            v1MountPoints.merge(name, mount.target(), (earlier, later) -> later.startsWith(DEFAULT_ROOT) ? later
                : earlier));
      }
    }
    return v1MountPoints;
  }
}

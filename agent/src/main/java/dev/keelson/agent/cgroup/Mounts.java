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
final class Mounts {
  /** A mount with this root belongs to another cgroup namespace. */
  static final Path FOREIGN = Path.of("/..");

  static final Path USUAL = Path.of("/sys/fs/cgroup");
  private static final Set<String> CONTROLLERS =
      Set.of("cpu", "cpuacct", "cpuset", "memory", "pids", "blkio", "devices", "freezer", "hugetlb", "net_cls",
          "net_prio", "perf_event", "rdma", "misc", "name=systemd");

  private Mounts() {}

  static GroupTree tree(List<Mount> mounts) throws IOException {
    if (isUnified(mounts)) {
      return new UnifiedTree(USUAL);
    }
    var places = places(mounts);
    for (var needed : CgroupCheck.REQUIRED) {
      if (!places.containsKey(needed)) {
        throw new IOException("the " + needed + " cgroup controller is not mounted; mount it under " + USUAL
            + " in the agent's mount namespace");
      }
    }
    return new SplitTree(places);
  }

  /** Whether the machine uses version 2. A later mount covers an earlier one. */
  static boolean isUnified(List<Mount> mounts) {
    return mounts.stream().filter(mount -> mount.target().equals(USUAL) && !mount.root().startsWith(FOREIGN))
        .reduce((_, later) -> later).filter(mount -> mount.type().equals("cgroup2")).isPresent();
  }

  /** Returns the v1 hierarchies by controller. Prefers {@link #USUAL}, since a pod's subPath may mount them again. */
  static Map<String, Path> places(List<Mount> mounts) {
    var places = new LinkedHashMap<String, Path>();
    for (var mount : mounts) {
      if (mount.type().equals("cgroup") && !mount.root().startsWith(FOREIGN)) {
        Stream.of(mount.options().split(",", -1)).filter(CONTROLLERS::contains).forEach(name ->
            places.merge(name, mount.target(), (earlier, later) -> later.startsWith(USUAL) ? later : earlier));
      }
    }
    return places;
  }
}

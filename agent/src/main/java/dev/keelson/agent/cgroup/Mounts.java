package dev.keelson.agent.cgroup;

import dev.keelson.agent.linux.Mount;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Finds where control groups are mounted, from the kernel's list of mounts. */
final class Mounts {
  /** Whose tree is not this program's own; what it sees there begins above its own top. */
  static final Path FOREIGN = Path.of("/..");

  static final Path USUAL = Path.of("/sys/fs/cgroup");
  private static final Set<String> CONTROLLERS =
      Set.of("cpu", "cpuacct", "cpuset", "memory", "pids", "blkio", "devices", "freezer", "hugetlb", "net_cls",
          "net_prio", "perf_event", "rdma", "misc", "name=systemd");

  private Mounts() {}

  /** A later mount covers an earlier one. Mounts in the usual place win, because a pod's subPath may repeat them. */
  static GroupTree tree(List<Mount> mounts) throws IOException {
    var split = new LinkedHashMap<String, Path>();
    var unified = false;
    for (var mount : mounts) {
      if (mount.root().startsWith(FOREIGN)) {
        continue;
      }
      if (mount.target().equals(USUAL)) {
        unified = mount.type().equals("cgroup2");
      }
      if (mount.type().equals("cgroup")) {
        Stream.of(mount.options().split(",", -1)).filter(CONTROLLERS::contains).forEach(name ->
            split.merge(name, mount.target(), (earlier, later) -> later.startsWith(USUAL) ? later : earlier));
      }
    }
    return unified ? new UnifiedTree(USUAL) : split(split);
  }

  private static GroupTree split(Map<String, Path> places) throws IOException {
    for (var needed : List.of("cpu", "memory", "pids")) {
      if (!places.containsKey(needed)) {
        throw new IOException("no control groups for " + needed + ": mount them beneath " + USUAL
            + " in the namespace of this program");
      }
    }
    return new SplitTree(places);
  }
}

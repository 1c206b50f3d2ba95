package dev.keelson.agent.cgroup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The cgroup hierarchy. Paths are relative to its mount point, such as {@code kubepods/burstable}. Thread-safe. */
sealed interface GroupTree extends GroupWriter permits CgroupV1Tree, CgroupV2Tree {
  boolean exists(String path);

  /** Returns the directory of a group, in a hierarchy that has all its processes. */
  Path directory(String path);

  /** Sets what neither systemd nor the other limits cover: huge pages and, with version 1, swap. */
  void prepareExtras(String path, GroupLimits limits) throws IOException;

  /** Returns the cgroup v2 files that the runtime must write for each container; {@code top} contains all pods. */
  Map<String, String> containerFiles(String top);

  boolean hasHugePages() throws IOException;

  /** Returns the names of a group's direct children. */
  Set<String> children(String path) throws IOException;

  /** Returns empty if the group does not exist. */
  Optional<Usage> usage(String path) throws IOException;

  AppliedLimits appliedLimits(String path) throws IOException;

  IoStats ioStats(String path) throws IOException;

  /** Returns the PIDs in a group and its descendants. */
  List<Long> processes(String path) throws IOException;
}

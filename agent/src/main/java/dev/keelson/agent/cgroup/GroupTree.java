package dev.keelson.agent.cgroup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The hierarchy of control groups. Paths are relative to its mount point, without a leading slash: {@code
 * kubepods/burstable}.
 */
sealed interface GroupTree extends GroupWriter permits SplitTree, UnifiedTree {
  boolean exists(String path);

  /** The directory of a group, in a hierarchy that has all its processes. */
  Path directory(String path);

  /** Sets what neither systemd nor the other limits cover: huge pages and, with version 1, swap. */
  void prepareExtras(String path, GroupLimits limits) throws IOException;

  /** The files of version 2 that the runtime must write for each container; {@code top} is the group of all pods. */
  Map<String, String> containerFiles(String top);

  /** Whether the kernel can limit huge pages. */
  boolean hasHugePages() throws IOException;

  /** The names of the groups directly beneath one. */
  Set<String> children(String path) throws IOException;

  /** Empty when there is no such group. */
  Optional<Usage> usage(String path) throws IOException;

  Ceilings ceilings(String path) throws IOException;

  Transfers transfers(String path) throws IOException;

  /** The ids of the processes in a group and below it. */
  List<Long> processes(String path) throws IOException;
}

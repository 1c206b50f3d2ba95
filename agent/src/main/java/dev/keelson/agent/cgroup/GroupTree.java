package dev.keelson.agent.cgroup;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The hierarchy of control groups. Paths are relative to its mount point, without a leading slash: {@code
 * kubepods/burstable}.
 */
sealed interface GroupTree permits SplitTree, UnifiedTree {
  /** Makes a group, if it is not there, and gives it its limits; what is above it must be there. */
  void prepare(String path, GroupLimits limits) throws IOException;

  /** Sets what neither systemd nor the other limits cover: huge pages and, with version 1, swap. */
  void prepareExtras(String path, GroupLimits limits) throws IOException;

  /** The files of version 2 that the runtime must write for each container; {@code top} is the group of all pods. */
  Map<String, String> containerFiles(String top);

  /** Whether the kernel can limit huge pages. */
  boolean hasHugePages() throws IOException;

  /** Removes a group and all beneath it; nothing may run there any more. */
  void remove(String path) throws IOException;

  /** The names of the groups directly beneath one. */
  Set<String> children(String path) throws IOException;

  /** Empty when there is no such group. */
  Optional<Usage> usage(String path) throws IOException;

  Transfers transfers(String path) throws IOException;

  /** The ids of what runs directly in a group, not beneath it. */
  List<Long> processes(String path) throws IOException;
}

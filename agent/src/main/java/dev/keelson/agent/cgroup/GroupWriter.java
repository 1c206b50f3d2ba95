package dev.keelson.agent.cgroup;

import java.io.IOException;

/** Creates and removes cgroups; called by any thread. Paths are as in {@link GroupTree}. */
interface GroupWriter {
  /** Creates a group, unless it exists, and sets its limits. Its parent must exist. */
  void prepare(String path, GroupLimits limits) throws IOException;

  /** Removes a group with all groups below it. Fails if a process runs there. */
  void remove(String path) throws IOException;
}

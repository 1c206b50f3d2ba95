package dev.keelson.agent.fencing;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/** Kills the processes in cgroups at their deadlines. The worker "fencing guard" calls it. */
public interface Guard {
  /** Whether this installation has a guard at all. Thread-safe. */
  boolean isInstalled();

  /**
   * Replaces all cgroups, and returns when the guard has confirmed them.
   *
   * @param deadlines the deadline of each cgroup, in nanoseconds since boot; a cgroup keeps a later deadline that it
   *     already has
   * @return whether the guard had to be started
   */
  boolean setDeadlines(Map<Path, Long> deadlines) throws IOException;
}

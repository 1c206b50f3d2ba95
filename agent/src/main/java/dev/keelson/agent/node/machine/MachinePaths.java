package dev.keelson.agent.node.machine;

import java.nio.file.Path;

/** The locations of {@code /proc}, {@code /sys} and {@code /etc}. */
public record MachinePaths(Path proc, Path sys, Path etc) {
  public static final MachinePaths DEFAULT = new MachinePaths(Path.of("/proc"), Path.of("/sys"), Path.of("/etc"));
}

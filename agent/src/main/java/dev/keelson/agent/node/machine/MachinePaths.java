package dev.keelson.agent.node.machine;

import java.nio.file.Path;

/**
 * The directories with information about the machine.
 *
 * @param proc the kernel's {@code /proc}
 * @param sys the kernel's {@code /sys}
 * @param etc the system's {@code /etc}
 */
public record MachinePaths(Path proc, Path sys, Path etc) {
  public static final MachinePaths USUAL = new MachinePaths(Path.of("/proc"), Path.of("/sys"), Path.of("/etc"));
}

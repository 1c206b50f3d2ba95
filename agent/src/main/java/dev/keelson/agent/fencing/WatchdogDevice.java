package dev.keelson.agent.fencing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The device that resets the machine if the guard dies or cannot kill.
 *
 * @param required whether the operator has named it, so that fenced pods must not run without it
 */
public record WatchdogDevice(Path path, boolean required) {
  public static final String AUTO = "auto";
  public static final String NONE = "none";

  /** The kernel gives the machine's own PID namespace a fixed number. */
  private static final String HOST_PID_NAMESPACE = "pid:[4026531836]";

  private static final List<String> CONTAINER_MARKS =
      List.of(".dockerenv", "run/.containerenv", "run/systemd/container", "run/keelson-local-node");

  /** Returns the device for a value of {@code --fencing-watchdog}, without opening it, which would start its timer. */
  public static Optional<WatchdogDevice> choose(String setting, Path root) throws IOException {
    if (setting.equals(NONE)) {
      return Optional.empty();
    }
    if (setting.equals(AUTO)) {
      return runsOnHost(root) && canBeStopped(root)
          ? Optional.of(new WatchdogDevice(root.resolve("dev/watchdog0"), false)) : Optional.empty();
    }
    if (!runsOnHost(root)) {
      throw new IOException("--fencing-watchdog: this node runs in a container, where " + setting
          + " would reset the host; remove the flag");
    }
    return Optional.of(new WatchdogDevice(Path.of(setting), true));
  }

  private static boolean runsOnHost(Path root) {
    try {
      return CONTAINER_MARKS.stream().map(root::resolve).noneMatch(Files::exists)
          && Files.readSymbolicLink(root.resolve("proc/self/ns/pid")).toString().equals(HOST_PID_NAMESPACE)
          && Files.readSymbolicLink(root.resolve("proc/self/ns/net"))
              .equals(Files.readSymbolicLink(root.resolve("proc/1/ns/net")));
    } catch (IOException hidden) {
      return false;
    }
  }

  private static boolean canBeStopped(Path root) {
    try {
      return Files.readString(root.resolve("sys/class/watchdog/watchdog0/nowayout")).strip().equals("0");
    } catch (IOException absent) {
      return false;
    }
  }
}

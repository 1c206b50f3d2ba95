package dev.keelson.agent.fencing;

import dev.keelson.agent.linux.HostNamespaces;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The device that resets the machine if the guard dies or cannot kill.
 *
 * @param required whether the operator has named it, so that fenced pods must not run without it
 */
public record WatchdogDevice(Path path, boolean required) {
  public static final String AUTO = "auto";
  public static final String NONE = "none";

  /** Returns the device for a value of {@code --fencing-watchdog}, without opening it, which would start its timer. */
  public static Optional<WatchdogDevice> choose(String setting, Path root) throws IOException {
    if (setting.equals(NONE)) {
      return Optional.empty();
    }
    if (setting.equals(AUTO)) {
      return HostNamespaces.areOwn(root) && canBeStopped(root)
          ? Optional.of(new WatchdogDevice(root.resolve("dev/watchdog0"), false)) : Optional.empty();
    }
    if (!HostNamespaces.areOwn(root)) {
      throw new IOException("--fencing-watchdog: this node runs in a container, where " + setting
          + " would reset the host; remove the flag");
    }
    return Optional.of(new WatchdogDevice(Path.of(setting), true));
  }

  private static boolean canBeStopped(Path root) {
    try {
      return Files.readString(root.resolve("sys/class/watchdog/watchdog0/nowayout")).strip().equals("0");
    } catch (IOException absent) {
      return false;
    }
  }
}

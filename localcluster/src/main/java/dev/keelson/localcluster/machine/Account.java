package dev.keelson.localcluster.machine;

import java.nio.file.Path;
import java.util.regex.Pattern;

/** The account that this process runs as. */
public final class Account {
  private Account() {}

  public static boolean isRoot() {
    return Pattern.compile("(?m)^Uid:\\s+\\d+\\s+0\\s").matcher(Processes.readOrEmpty(Path.of("/proc/self/status")))
        .find();
  }

  /** Returns $HOME, as the shell and kubectl do. Java's {@code user.home} ignores that variable. */
  public static Path home() {
    var home = System.getenv("HOME");
    return Path.of(home == null || home.isEmpty() ? System.getProperty("user.home") : home).toAbsolutePath();
  }
}

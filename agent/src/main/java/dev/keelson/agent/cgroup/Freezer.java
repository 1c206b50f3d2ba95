package dev.keelson.agent.cgroup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The freezer of a pod's cgroup.
 *
 * @param control the file that takes {@code frozen} and {@code thawed}
 */
public record Freezer(Path control, String frozen, String thawed) {
  private static final String UNIFIED = "cgroup.freeze";

  /** Returns the freezer of a {@link PodCgroups#directory}; empty if the cgroup is absent or cannot be frozen. */
  public static Optional<Freezer> of(Path directory) {
    // Version 1 mounts its hierarchies side by side. guard.c finds the freezer in the same way.
    var split = Path.of(directory.toString().replaceFirst("/memory/", "/freezer/"), "freezer.state");
    return Stream.of(new Freezer(directory.resolve(UNIFIED), "1", "0"), new Freezer(split, "FROZEN", "THAWED"))
        .filter(freezer -> Files.exists(freezer.control)).findFirst();
  }

  /** Whether all processes have stopped. True for a cgroup that has been removed. */
  public boolean isFrozen() throws IOException {
    try {
      return control.endsWith(UNIFIED)
          ? Files.readAllLines(control.resolveSibling("cgroup.events")).contains("frozen 1")
          : Files.readString(control).strip().equals(frozen);
    } catch (NoSuchFileException removed) {
      return true;
    }
  }

  /** Does nothing for a cgroup without a freezer. */
  public static void thaw(Path directory) throws IOException {
    var freezer = of(directory);
    try {
      if (freezer.isPresent()) {
        Files.writeString(freezer.get().control, freezer.get().thawed, StandardOpenOption.WRITE);
      }
    } catch (NoSuchFileException removed) {
      // It had no process left.
    }
  }
}

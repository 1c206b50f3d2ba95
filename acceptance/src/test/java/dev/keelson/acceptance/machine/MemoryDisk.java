package dev.keelson.acceptance.machine;

import static org.junit.jupiter.api.Assumptions.abort;

import java.nio.file.Path;
import java.util.List;

/** A small file system of its own, for members that run on this machine and not on one of {@link Machines}. */
public record MemoryDisk(Path directory) implements AutoCloseable {
  /** Skips the test where this process may not mount. */
  public static MemoryDisk mount(Path directory, int megabytes) {
    try {
      LinuxNamespaces.run(
          List.of("mount", "-t", "tmpfs", "-o", "size=" + megabytes + "m", "keelson-test", directory.toString()));
      return new MemoryDisk(directory);
    } catch (IllegalStateException refused) {
      return abort("mounting a file system needs root: " + refused.getMessage());
    }
  }

  /** Whoever used it has to have ended. */
  @Override
  public void close() {
    Disk.whenReleased(directory, () -> LinuxNamespaces.run(List.of("umount", directory.toString())));
  }
}

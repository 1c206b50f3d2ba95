package dev.keelson.acceptance.machine;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A small file system of its own, for members that run on this machine and not on one of {@link Machines}. */
public record MemoryDisk(Path directory) implements AutoCloseable {
  /** Empty where this process may not mount. */
  public static Optional<MemoryDisk> mount(Path directory, int megabytes) {
    try {
      LinuxNamespaces.run(
          List.of("mount", "-t", "tmpfs", "-o", "size=" + megabytes + "m", "keelson-test", directory.toString()));
      return Optional.of(new MemoryDisk(directory));
    } catch (IllegalStateException refused) {
      System.out.println("not run here: a file system of its own, which needs root: " + refused.getMessage());
      return Optional.empty();
    }
  }

  /** Whoever used it has to have ended. */
  @Override
  public void close() {
    Disk.whenReleased(directory, () -> LinuxNamespaces.run(List.of("umount", directory.toString())));
  }
}

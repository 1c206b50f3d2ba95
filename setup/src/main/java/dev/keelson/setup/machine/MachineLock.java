package dev.keelson.setup.machine;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.Set;

/**
 * Lets one of init, join and reset run at a time. The kernel releases the lock of a killed process. The holder removes
 * the file, so a command that fails leaves nothing behind.
 */
public final class MachineLock implements AutoCloseable {
  private final Path file;
  private final FileChannel channel;

  private MachineLock(Path file, FileChannel channel) {
    this.file = file;
    this.channel = channel;
  }

  /** Blocks until the lock is free. {@code waiting} runs once if it is not free at first. */
  public static MachineLock acquire(MachineLayout layout, Runnable waiting) throws IOException {
    var file = layout.lock();
    Files.createDirectories(file.getParent());
    boolean announced = false;
    while (true) {
      var before = identity(file);
      var channel = FileChannel.open(file, Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE),
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
      if (channel.tryLock() == null) {
        if (!announced) {
          waiting.run();
          announced = true;
        }
        var _ = channel.lock();
      }
      // The previous holder may have removed the file that is open here.
      if (before.isPresent() && before.equals(identity(file))) {
        return new MachineLock(file, channel);
      }
      channel.close();
    }
  }

  private static Optional<Object> identity(Path file) throws IOException {
    try {
      return Optional.ofNullable(Files.readAttributes(file, BasicFileAttributes.class).fileKey());
    } catch (NoSuchFileException absent) {
      return Optional.empty();
    }
  }

  @Override
  public void close() throws IOException {
    try (channel) {
      Files.deleteIfExists(file);
    }
  }
}

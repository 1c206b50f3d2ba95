package dev.keelson.base.file;

import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Forces files and directories to disk (fsync). */
public final class FileSync {
  private FileSync() {}

  /**
   * The content of a file, or the names in a directory, survive a power cut once this returns. An interrupt stays
   * pending, because callers would take it for a failure of the disk.
   */
  public static void sync(Path path) throws IOException {
    boolean interrupted = false;
    try {
      while (true) {
        try (var channel = FileChannel.open(path, StandardOpenOption.READ)) {
          channel.force(true);
          return;
        } catch (ClosedByInterruptException retry) {
          interrupted |= Thread.interrupted();
        }
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}

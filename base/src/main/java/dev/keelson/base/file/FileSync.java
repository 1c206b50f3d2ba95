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
   * Makes the content of a file, or the entries of a directory, durable. An interrupt does not abort the call and stays
   * pending, because callers would mistake it for a disk failure.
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

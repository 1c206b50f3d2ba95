package dev.keelson.agent.runtime.gc;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;

/**
 * Reserves disk space in files, and deletes them when the disk is full. The container runtime needs space to record a
 * container's exit; without it, the pod that fills the disk never terminates, and its files stay.
 */
final class DiskReserve {
  /** The space that is released at once. Less than one megabyte is enough for the runtime. */
  static final int FILE_BYTES = 4 << 20;

  /** Released one by one, because containers that still write may use up the first ones. */
  static final int FILE_COUNT = 4;

  /** With less free space, the reserve itself would add to a shortage. */
  static final long REFILL_BYTES_MIN = 256L << 20;

  private final Path directory;

  /** @param directory is created when there is enough space */
  DiskReserve(Path directory) {
    this.directory = directory;
  }

  /**
   * Deletes one file if the disk is full, or fills the reserve if there is enough space.
   *
   * @param freeBytes includes the space reserved for root, because runtimes run as root
   */
  void adjust(long freeBytes) throws IOException {
    if (freeBytes < FILE_BYTES) {
      for (int i = 0; i < FILE_COUNT && !Files.deleteIfExists(reserveFile(i)); i++) {
        // The next one may still be there.
      }
    } else if (freeBytes >= REFILL_BYTES_MIN) {
      for (int i = 0; i < FILE_COUNT; i++) {
        if (reserveFile(i).toFile().length() < FILE_BYTES) { // a power cut may leave it empty
          write(reserveFile(i));
        }
      }
    }
  }

  private Path reserveFile(int number) {
    return directory.resolve(Integer.toString(number));
  }

  private void write(Path reserveFile) throws IOException {
    Files.createDirectories(directory);
    var content = new byte[FILE_BYTES];
    new SplittableRandom().nextBytes(content); // file systems that compress would keep no space for zeros
    Files.write(reserveFile, content);
  }
}

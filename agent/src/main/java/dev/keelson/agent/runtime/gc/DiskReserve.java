package dev.keelson.agent.runtime.gc;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;

/**
 * Files that keep some disk space for when there is none left. A container runtime has to write down that a container
 * has ended. If it cannot, the pod that fills the disk never ends, and its files stay.
 */
final class DiskReserve {
  /** What is given back at once. Less than one megabyte is enough for the runtime. */
  static final int PIECE_BYTES = 4 << 20;

  /** Given back one by one, because containers that still write may take the first ones. */
  static final int PIECES = 4;

  /** With less, the reserve itself would add to a shortage. */
  static final long REFILL_BYTES_MIN = 256L << 20;

  private final Path directory;

  /** @param directory is created when there is enough space */
  DiskReserve(Path directory) {
    this.directory = directory;
  }

  /**
   * Gives back one piece if the disk is full, or fills the reserve if there is enough space.
   *
   * @param freeBytes also those that only root may use, as runtimes run as root
   */
  void adjust(long freeBytes) throws IOException {
    if (freeBytes < PIECE_BYTES) {
      for (int i = 0; i < PIECES && !Files.deleteIfExists(piece(i)); i++) {
        // The next one may still be there.
      }
    } else if (freeBytes >= REFILL_BYTES_MIN) {
      for (int i = 0; i < PIECES; i++) {
        if (piece(i).toFile().length() < PIECE_BYTES) { // a power cut may leave it empty
          write(piece(i));
        }
      }
    }
  }

  private Path piece(int number) {
    return directory.resolve(Integer.toString(number));
  }

  private void write(Path piece) throws IOException {
    Files.createDirectories(directory);
    var content = new byte[PIECE_BYTES];
    new SplittableRandom().nextBytes(content); // file systems that compress would keep no space for zeros
    Files.write(piece, content);
  }
}

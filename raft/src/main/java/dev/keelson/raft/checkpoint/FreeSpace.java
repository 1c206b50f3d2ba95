package dev.keelson.raft.checkpoint;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Keeps an incoming checkpoint from filling the disk, because the log and other files need space too. */
@FunctionalInterface
interface FreeSpace {
  /** With less, a member takes no writes from clients either. */
  long FREE_BYTES_MIN = 128L << 20;

  long freeBytes() throws IOException;

  static FreeSpace of(Path directory) {
    return () -> Files.getFileStore(directory).getUsableSpace();
  }

  default FreeSpace withHalfReserve() {
    return () -> {
      long free = freeBytes();
      return free < FREE_BYTES_MIN / 2 ? free : Math.max(free, FREE_BYTES_MIN);
    };
  }

  default void require() throws IOException {
    long free = freeBytes();
    if (free < FREE_BYTES_MIN) {
      throw new IOException("not enough disk space to receive the cluster's data: %d MiB left; free some space"
          .formatted(free >> 20));
    }
  }
}

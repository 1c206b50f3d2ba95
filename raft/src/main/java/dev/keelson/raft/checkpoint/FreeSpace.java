package dev.keelson.raft.checkpoint;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Keeps an incoming checkpoint from filling the disk, because the log and other files need space too. */
record FreeSpace(Disk disk, long reserveBytes) {
  /** The free space below which a member also refuses writes from clients. */
  static final long FREE_BYTES_MIN = 128L << 20;

  @FunctionalInterface
  interface Disk {
    long freeBytes() throws IOException;
  }

  static FreeSpace of(Path directory, long reserveBytes) {
    return new FreeSpace(() -> Files.getFileStore(directory).getUsableSpace(), reserveBytes);
  }

  void require() throws IOException {
    long free = disk.freeBytes();
    if (free < reserveBytes) {
      throw new IOException("not enough disk space to receive the cluster's data: %d MiB left; free some space"
          .formatted(free >> 20));
    }
  }
}

package dev.keelson.orchestrator.client.files;

import java.io.IOException;
import java.nio.file.Path;

/** Keeps large files from filling a disk. A store refuses all writes when less than 128 MiB of its disk are free. */
public final class DiskReserve {
  private static final long BYTES_MIN = 256L << 20;
  private static final long BYTES_MAX = 1L << 30;

  private DiskReserve() {}

  /** Returns the bytes that must stay free on the disk of an existing directory. */
  public static long of(Path directory) {
    return Math.clamp(directory.toFile().getTotalSpace() / 10, BYTES_MIN, BYTES_MAX);
  }

  /** Throws unless the bytes fit into the existing directory and leave the reserve free. */
  public static void require(Path directory, long bytes) throws IOException {
    require(directory, bytes, 0);
  }

  public static void require(Path directory, long bytes, long reserveMin) throws IOException {
    long free = directory.toFile().getUsableSpace();
    long reserve = Math.max(reserveMin, of(directory));
    if (free - reserve < bytes) {
      throw new IOException("not enough space in " + directory + " (" + Math.ceilDiv(bytes, 1 << 20) + " MiB needed, "
          + (free >> 20) + " MiB free, " + (reserve >> 20) + " MiB reserved): free some space");
    }
  }
}

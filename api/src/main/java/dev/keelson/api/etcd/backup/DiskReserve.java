package dev.keelson.api.etcd.backup;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;

/** Aborts a snapshot before it uses the disk space that the member itself needs. Only the snapshot's thread uses it. */
final class DiskReserve {
  /** Twice the free space that client writes need; below that, the member steps aside or raises NOSPACE. */
  static final long FREE_BYTES_MIN = 256L << 20;

  /** Bytes written between two checks of the free space. */
  static final long CHECK_INTERVAL_BYTES = 16L << 20;

  private final FileStore disk;
  private final long freeBytesMin;
  private long uncheckedBytes;

  DiskReserve(Path directory, long freeBytesMin) throws IOException {
    this.disk = Files.getFileStore(directory);
    this.freeBytesMin = freeBytesMin;
  }

  /** Must be called before writing this many bytes. */
  void take(long bytes) throws IOException {
    uncheckedBytes += bytes;
    if (uncheckedBytes < CHECK_INTERVAL_BYTES) {
      return;
    }
    uncheckedBytes = 0;
    if (disk.getUsableSpace() < freeBytesMin) {
      throw new IOException("the snapshot does not fit on the disk of the data directory: free some space there, or"
          + " take the snapshot from another member");
    }
  }
}

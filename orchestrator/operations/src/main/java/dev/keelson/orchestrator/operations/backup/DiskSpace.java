package dev.keelson.orchestrator.operations.backup;

import dev.keelson.base.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Keeps a backup from filling the disk of the store, which would then refuse all writes.
 *
 * @param reserveBytes the space that must stay free on that disk
 */
public record DiskSpace(Path dataDirectory, long reserveBytes) {
  /** The store raises its alarm at 128 MiB. */
  private static final long RESERVE_BYTES = 192L << 20;

  public DiskSpace(Path dataDirectory) {
    this(dataDirectory, RESERVE_BYTES);
  }

  /** Throws a {@link UserError} if the directory is on that disk, and these bytes do not fit there. */
  public void require(Path directory, long bytes) throws IOException {
    long free = directory.toFile().getUsableSpace();
    if (free - bytes < reserveBytes
        && Files.getAttribute(directory, "unix:dev").equals(Files.getAttribute(dataDirectory, "unix:dev"))) {
      throw new UserError("the backup does not fit on the disk of " + directory + " (" + (free >> 20) + " MiB are free,"
          + " and the store needs " + (reserveBytes >> 20) + " MiB of that disk): free some space");
    }
  }
}

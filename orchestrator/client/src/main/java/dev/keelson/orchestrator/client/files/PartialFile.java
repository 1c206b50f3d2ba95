package dev.keelson.orchestrator.client.files;

import dev.keelson.base.file.AtomicFile;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * A shared file that arrives in chunks. They collect in a hidden file, which survives a restart and becomes the target
 * only after its checksum is verified. Chunks are written by position, so repeating one is harmless.
 */
public record PartialFile(SharedFile file, Path target) {
  private static final long SYNC_BYTES = 8 << 20;

  @FunctionalInterface
  public interface Source {
    /** Returns some bytes from the offset. With {@code suspect}, the server also starts verifying its copy. */
    byte[] readChunk(SharedFile file, long offset, boolean suspect) throws IOException, InterruptedException;
  }

  public Path partFile() {
    return target.resolveSibling("." + target.getFileName() + ".part");
  }

  public long received() {
    return partFile().toFile().length();
  }

  public void write(long offset, byte[] chunk) throws IOException {
    if (offset < 0 || offset > received() || chunk.length == 0 || chunk.length > file.size() - offset) {
      throw new IOException("the piece of " + chunk.length + " bytes at offset " + offset + " does not continue "
          + partFile() + ": send the file again");
    }
    var directory = Files.createDirectories(target.toAbsolutePath().resolveSibling(""));
    try {
      // Checked for each chunk, because other processes write to the disk too.
      DiskReserve.require(directory, file.size() - received());
      if (Files.notExists(partFile())) {
        Files.createFile(partFile(),
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
      }
      try (var out = new RandomAccessFile(partFile().toFile(), "rw")) {
        out.seek(offset);
        out.write(chunk);
        // A single sync of gigabytes at the end would stall the store's log on the same disk.
        if (offset / SYNC_BYTES != (offset + chunk.length) / SYNC_BYTES) {
          out.getChannel().force(false);
        }
      }
    } catch (IOException failed) {
      Files.deleteIfExists(partFile());
      throw failed;
    }
  }

  /** Fetches what is missing, verifies the whole, and renames it. */
  public void complete(Source source) throws IOException, InterruptedException {
    for (long offset = received(); offset < file.size(); offset = received()) {
      write(offset, source.readChunk(file, offset, false));
    }
    if (!file.matches(partFile())) {
      Files.deleteIfExists(partFile());
      var damaged = new IOException("the file " + file.sha256() + " arrived with the wrong checksum: try again");
      try {
        var _ = source.readChunk(file, file.size() - 1, true);
      } catch (IOException unavailable) {
        damaged.addSuppressed(unavailable);
      }
      throw damaged;
    }
    AtomicFile.commit(partFile(), target);
  }
}

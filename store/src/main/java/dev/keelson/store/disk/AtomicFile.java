package dev.keelson.store.disk;

import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Replaces a small file, or leaves it as it was. The caller syncs the directory. */
public final class AtomicFile {
  private AtomicFile() {}

  /** Does not use a channel, which fails if Ratis interrupts the thread. The temporary file has Ratis' name for it. */
  public static void write(Path file, byte[] content) throws IOException {
    Path temporary = file.resolveSibling(file.getFileName() + ".tmp");
    try (var out = new FileOutputStream(temporary.toFile())) {
      out.write(content);
      out.getFD().sync();
    }
    Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
  }
}

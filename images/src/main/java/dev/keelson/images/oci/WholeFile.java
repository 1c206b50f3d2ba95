package dev.keelson.images.oci;

import static java.nio.file.StandardOpenOption.WRITE;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * Replaces a file by a rename, so that a reader or a kill finds either the old content or the new. Hard links to the
 * old file keep their content.
 */
public final class WholeFile {
  private static final int BUFFER_BYTES = 128 << 10;

  private WholeFile() {}

  public static void write(Path file, Scratch.Content content) throws IOException {
    var part = part(file);
    try {
      try (var out = new BufferedOutputStream(Files.newOutputStream(part), BUFFER_BYTES)) {
        content.writeTo(out);
      }
      Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(part);
    }
  }

  /** Forces the content to disk first. It takes no further space if both files are in one file system. */
  public static void link(Path file, Path source) throws IOException {
    var part = part(file);
    try {
      try {
        Files.createLink(part, source);
      } catch (IOException otherFileSystem) {
        Files.copy(source, part);
      }
      try (var channel = FileChannel.open(part, WRITE)) {
        channel.force(true);
      }
      Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(part);
    }
  }

  private static Path part(Path file) throws IOException {
    var part = file.toAbsolutePath().resolveSibling("." + file.getFileName() + ".part");
    Files.createDirectories(part.getParent());
    Files.deleteIfExists(part);
    return part;
  }
}

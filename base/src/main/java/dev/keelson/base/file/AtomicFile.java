package dev.keelson.base.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;

/**
 * Replaces a file so that a reader, or a restart after a power cut, finds either the old content or the new. It writes
 * a temporary file, syncs it, renames it, and syncs the directory. A symbolic link is replaced, not followed.
 * Immutable, but concurrent writers of the same file need a lock.
 */
public final class AtomicFile {
  private static final String PRIVATE = "rw-------";
  private static final int BUFFER_BYTES = 128 << 10;

  private final Path file;
  private final Path tempFile;
  private final Optional<String> mode;

  /** Writes the content of a file. It may close the stream. */
  @FunctionalInterface
  public interface Content {
    void writeTo(OutputStream out) throws IOException;
  }

  private AtomicFile(Path file, Path tempFile, Optional<String> mode) {
    this.file = file;
    this.tempFile = tempFile;
    this.mode = mode;
  }

  /** The temporary file is {@code NAME.new}, which {@code keelson reset} also removes. The umask sets the mode. */
  public static AtomicFile at(Path file) {
    return new AtomicFile(file, file.resolveSibling(file.getFileName() + ".new"), Optional.empty());
  }

  /** Names the temporary file, which is in the same directory. */
  public AtomicFile withTempName(String name) {
    return new AtomicFile(file, file.resolveSibling(name), mode);
  }

  /** Starts the temporary name with a dot, for directories whose readers load every other file. */
  public AtomicFile withHiddenTempName() {
    return withTempName("." + file.getFileName() + ".part");
  }

  /** Sets a mode such as {@code rw-r--r--}, regardless of the umask. Only the owner can read the incomplete file. */
  public AtomicFile withMode(String permissions) {
    return new AtomicFile(file, tempFile, Optional.of(permissions));
  }

  /** Writes a file with mode 600. */
  public static void writeSecret(Path file, String text) throws IOException {
    at(file).withMode(PRIVATE).write(text);
  }

  /** Writes a file with mode 644. */
  public static void writePublic(Path file, String text) throws IOException {
    at(file).withMode("rw-r--r--").write(text);
  }

  public void write(String text) throws IOException {
    write(text.getBytes(UTF_8));
  }

  public void write(byte[] bytes) throws IOException {
    write(out -> out.write(bytes));
  }

  public void write(Content content) throws IOException {
    Files.deleteIfExists(tempFile);
    if (mode.isPresent()) {
      Files.createFile(tempFile, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(PRIVATE)));
    } else {
      Files.createFile(tempFile);
    }
    try {
      try (var out = new BufferedOutputStream(Files.newOutputStream(tempFile, LinkOption.NOFOLLOW_LINKS),
          BUFFER_BYTES)) {
        content.writeTo(out);
      }
      if (mode.isPresent()) {
        Files.setPosixFilePermissions(tempFile, PosixFilePermissions.fromString(mode.get()));
      }
      commit(tempFile, file);
    } catch (IOException | RuntimeException failed) {
      try {
        Files.deleteIfExists(tempFile);
      } catch (IOException left) {
        failed.addSuppressed(left);
      }
      throw failed;
    }
  }

  /** Replaces a file with a temporary file that the caller has written in the same file system. */
  public static void commit(Path tempFile, Path file) throws IOException {
    FileSync.sync(tempFile);
    Files.move(tempFile, file, StandardCopyOption.ATOMIC_MOVE);
    syncDirectoryOf(file);
  }

  /** Like {@link #commit}, but fails if the file exists. */
  public static void commitNew(Path tempFile, Path file) throws IOException {
    FileSync.sync(tempFile);
    Files.move(tempFile, file);
    syncDirectoryOf(file);
  }

  private static void syncDirectoryOf(Path file) throws IOException {
    try {
      FileSync.sync(file.toAbsolutePath().resolveSibling(""));
    } catch (IOException failed) {
      // Users also save to write-only directories, and to shared folders that cannot sync a directory (EINVAL).
      if (!(failed instanceof AccessDeniedException) && !"Invalid argument".equals(failed.getMessage())) {
        throw failed;
      }
    }
  }
}

package dev.keelson.orchestrator.operations.backup;

import dev.keelson.base.Causes;
import dev.keelson.base.UserError;
import dev.keelson.base.file.AtomicFile;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A backup file that is being written under a hidden name. Closing deletes it unless {@link #commitAs} was called. Only
 * the thread that takes the backup uses it.
 */
final class PartialBackup extends OutputStream {
  private static final long PROGRESS_BYTES = 128L << 20;

  private final Path directory;
  private final Path file;
  private final FileChannel channel;
  private final DiskSpace space;
  private final Consumer<String> progress;
  private long written;

  private PartialBackup(Path directory, Path file, DiskSpace space, Consumer<String> progress) throws IOException {
    this.directory = directory;
    this.file = file;
    this.space = space;
    this.progress = progress;
    Files.createDirectories(directory,
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    Files.deleteIfExists(file);
    this.channel = FileChannel.open(file, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
  }

  /** {@code prefix} is the same for all backups of a server, so the file that a crash has left is replaced. */
  static PartialBackup create(Path directory, String prefix, DiskSpace space, Consumer<String> progress) {
    try {
      return new PartialBackup(directory, directory.resolve("." + prefix + "partial"), space, progress);
    } catch (IOException failed) {
      throw failure(directory, failed);
    }
  }

  Path file() {
    return file;
  }

  @Override
  public void write(int octet) {
    write(new byte[] {(byte) octet}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) {
    try {
      space.require(directory, length);
      for (var buffer = ByteBuffer.wrap(bytes, offset, length); buffer.hasRemaining(); ) {
        channel.write(buffer);
      }
    } catch (IOException failed) {
      throw failure(directory, failed);
    }
    if ((written + length) / PROGRESS_BYTES > written / PROGRESS_BYTES) {
      progress.accept("Written " + ((written + length) >> 20) + " MiB");
    }
    written += length;
  }

  /** Forces the content to disk. */
  @Override
  public void flush() {
    try {
      channel.force(true);
    } catch (IOException failed) {
      throw failure(directory, failed);
    }
  }

  /** Renames the file durably. Never replaces an existing file. */
  Path commitAs(String name) throws IOException {
    var kept = directory.resolve(name);
    AtomicFile.commitNew(file, kept);
    return kept;
  }

  @Override
  public void close() throws IOException {
    channel.close();
    Files.deleteIfExists(file);
  }

  private static UserError failure(Path directory, IOException cause) {
    var reason = Objects.requireNonNullElse(cause.getMessage(), "interrupted").toLowerCase(Locale.ROOT);
    return new UserError("cannot write a backup to " + directory + ": " + Causes.describeFileError(
        cause instanceof FileSystemException named ? named : new FileSystemException(null, null, reason)), cause);
  }
}

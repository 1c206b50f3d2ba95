package dev.keelson.localcluster.machine;

import dev.keelson.base.Causes;
import dev.keelson.base.UserError;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/**
 * Lets one {@code up} or {@code down} at a time change a cluster. The kernel releases the file lock when the process
 * exits. Only the command's thread uses an instance.
 */
public final class StateLock implements AutoCloseable {
  private final Path file;
  private final FileChannel channel;
  private boolean removesDirectory;

  private StateLock(Path file, FileChannel channel, boolean isNew) {
    this.file = file;
    this.channel = channel;
    this.removesDirectory = isNew;
  }

  /** Creates the directory if necessary, and waits for another command that holds the lock. */
  public static StateLock acquire(Path directory, Runnable onWait) {
    try {
      while (true) {
        var lock = tryAcquire(directory, onWait);
        if (lock != null) {
          return lock;
        }
      }
    } catch (IOException refused) {
      throw new UserError(refused instanceof FileSystemException known
          ? "cannot use " + directory + ": " + Causes.describeFileError(known) : Causes.of(refused), refused);
    }
  }

  /** Returns null if the previous holder has deleted the file, because a lock on a deleted file excludes nobody. */
  private static @Nullable StateLock tryAcquire(Path directory, Runnable onWait) throws IOException {
    var file = directory.resolve(".lock");
    boolean isNew = !Files.exists(directory);
    Executor.createDirectories(directory);
    var channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    if (channel.tryLock() == null) {
      onWait.run();
      channel.lock();
    }
    if (channel.size() > 0 || !Files.exists(file)) {
      channel.close();
      return null;
    }
    return new StateLock(file, channel, isNew);
  }

  /** Makes {@link #close} remove the directory if it is empty, as it does for a directory that the lock created. */
  public void removeDirectoryOnClose() {
    removesDirectory = true;
  }

  @Override
  public void close() throws IOException {
    try (channel) {
      Files.deleteIfExists(file);
      if (removesDirectory) {
        removeIfEmpty(file.resolveSibling(""));
      }
      channel.write(ByteBuffer.allocate(1)); // marks the file as deleted for a waiting command
    }
  }

  private static void removeIfEmpty(Path directory) {
    try {
      if (!Files.isSymbolicLink(directory)) {
        Files.delete(directory);
      }
    } catch (IOException _) {
      // It has other files, or is a mount point.
    }
  }
}

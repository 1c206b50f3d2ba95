package dev.keelson.orchestrator.pki;

import dev.keelson.base.worker.Wait;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * Lets only one server at a time change a directory, within this process and across processes. The lock is released if
 * its process dies.
 */
record DirectoryLock(FileChannel channel) implements AutoCloseable {
  /** Waits for the lock, up to a limit. */
  static DirectoryLock acquire(Path directory) throws IOException {
    createReadable(directory);
    var channel = FileChannel.open(directory.resolve(".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    try {
      if (!Wait.atMost(PkiLimits.LOCK_TIMEOUT).every(PkiLimits.LOCK_RETRY).until(() -> tryLock(channel))) {
        throw new IOException(directory + " has been locked by another server for " + PkiLimits.LOCK_TIMEOUT);
      }
      return new DirectoryLock(channel);
    } catch (IOException refused) {
      channel.close();
      throw refused;
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      channel.close();
      throw new IOException("interrupted while waiting to lock " + directory, stopped);
    }
  }

  /** Creates world-readable directories, whatever the umask. Keys have their own permissions. */
  private static void createReadable(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      var parent = directory.toAbsolutePath().getParent();
      if (parent != null) {
        createReadable(parent);
      }
      Files.createDirectories(directory);
      Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
  }

  private static boolean tryLock(FileChannel channel) throws IOException {
    try {
      return channel.tryLock() != null;
    } catch (OverlappingFileLockException _) {
      return false; // it is used elsewhere in this process
    }
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}

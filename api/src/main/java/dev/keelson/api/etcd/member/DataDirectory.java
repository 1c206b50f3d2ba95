package dev.keelson.api.etcd.member;

import dev.keelson.base.Causes;
import dev.keelson.base.file.FileSync;
import dev.keelson.raft.disk.AppliedMark;
import dev.keelson.store.disk.PrivateFiles;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Optional;

/**
 * {@code <data-dir>/member}: the identity, the store and the Raft log, locked against a second process.
 *
 * <p>The operating system releases the lock when the process exits. Thread-safe.
 */
public final class DataDirectory implements AutoCloseable {
  private final Path member;
  private final Closeable lock;
  private final IdentityFile identityFile;

  private DataDirectory(Path member, Closeable lock) {
    this.member = member;
    this.lock = lock;
    this.identityFile = new IdentityFile(member);
  }

  /** Creates the directory when it is missing, locks it, and closes it to other accounts of the machine. */
  public static DataDirectory open(Path dataDirectory) throws DirectoryException {
    Path member = dataDirectory.resolve("member");
    try {
      PrivateFiles.create(member);
      FileChannel lock = lock(dataDirectory, member.resolve("lock"));
      restrict(dataDirectory, member);
      return new DataDirectory(member, lock);
    } catch (FileSystemException failed) {
      throw new DirectoryException("cannot use the data directory " + dataDirectory + " (--data-dir): "
          + failed.getFile() + ": " + describe(failed, dataDirectory));
    } catch (IOException failed) {
      throw new DirectoryException("cannot use the data directory " + dataDirectory + ": " + failed
          + "; choose another --data-dir or correct its permissions");
    }
  }

  /** The usual advice, sudo, does not help a service whose data was restored or copied by root. */
  private static String describe(FileSystemException failure, Path dataDirectory) {
    return failure instanceof AccessDeniedException && Files.exists(dataDirectory)
        ? "permission denied; start the member as the directory's owner, or run: sudo chown -R %s: %s"
            .formatted(System.getProperty("user.name"), dataDirectory)
        : Causes.describeFileError(failure);
  }

  /** Opens the directory without the lock, for reading while the member may be running. */
  public static DataDirectory unlocked(Path dataDirectory) {
    return new DataDirectory(dataDirectory.resolve("member"), () -> { });
  }

  /** Leaves the mode of a world-writable data directory such as /tmp alone, since others use it too. */
  private static void restrict(Path dataDirectory, Path member) throws IOException {
    if (!Files.getPosixFilePermissions(dataDirectory).contains(PosixFilePermission.OTHERS_WRITE)) {
      PrivateFiles.restrict(dataDirectory);
    }
    PrivateFiles.restrictTree(member);
  }

  private static FileChannel lock(Path dataDirectory, Path file) throws IOException, DirectoryException {
    FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    try {
      if (channel.tryLock() != null) {
        return channel;
      }
    } catch (OverlappingFileLockException heldHere) {
      // Locked by another server in this process; the error below covers that too.
    }
    channel.close();
    throw new DirectoryException("the data directory " + dataDirectory
        + " is in use by another process; stop that process or choose another --data-dir");
  }

  /** Returns the identity of this member; empty if the directory is new. */
  public Optional<Identity> identity() throws DirectoryException {
    try {
      Optional<Identity> known = identityFile.read();
      if (known.isEmpty() && Files.exists(member.resolve("snap")) && etcdDatabase().isEmpty()) {
        throw new DirectoryException("the data directory " + member.getParent() + " was written by etcd itself and has"
            + " no database in member/snap/db; choose another --data-dir");
      }
      if (known.isEmpty() && Files.exists(store().resolve("live"))) {
        throw new DirectoryException("the data directory " + member.getParent() + " has a store but no member/identity"
            + " file, which can be the result of an interrupted backup; repeat the backup, or restore the file");
      }
      return known;
    } catch (IOException unreadable) {
      throw new DirectoryException("cannot read the identity in " + member + ": " + unreadable
          + "; correct its permissions");
    }
  }

  /** Returns the database that etcd left here. It is never written. */
  public Optional<Path> etcdDatabase() {
    return Optional.of(member.resolve("snap").resolve("db")).filter(Files::exists);
  }

  /** Returns the default location of etcd's write-ahead log. */
  public Path etcdLog() {
    return member.resolve("wal");
  }

  /** Writes the identity of this member, which never changes. */
  public void writeIdentity(Identity identity) throws DirectoryException {
    try {
      Files.deleteIfExists(appliedMark()); // left by an earlier member whose other files were removed
      identityFile.write(identity);
    } catch (IOException failed) {
      throw new DirectoryException("cannot write the identity to " + member + ": " + failed
          + "; free some space or correct its permissions");
    }
  }

  /** Marks the directory with the format of its data, so that older releases refuse to start on it. */
  void raiseFormat(int format) throws IOException, DirectoryException {
    identityFile.raiseFormat(format);
  }

  /** Whether --force-new-cluster has begun, so that the member list may still contain other members. */
  public boolean isForcingNewCluster() {
    return Files.exists(forceMarker());
  }

  /** Durably records that --force-new-cluster has begun or finished, so that a restart can complete it. */
  public void setForcingNewCluster(boolean begun) throws IOException {
    if (begun) {
      Files.write(forceMarker(), new byte[0]);
    } else {
      Files.deleteIfExists(forceMarker());
    }
    FileSync.sync(member);
  }

  private Path forceMarker() {
    return member.resolve("leaving-others");
  }

  public Path store() {
    return member.resolve("store");
  }

  public Path log() {
    return member.resolve("log");
  }

  /** Returns the directory for checkpoints in transfer: next to the store, even if the log is elsewhere. */
  public Path checkpoints() {
    return member.resolve("checkpoints");
  }

  /** Returns the file that records the last applied entry. */
  public Path appliedMark() {
    return AppliedMark.pathNextTo(checkpoints());
  }

  public Path path() {
    return member;
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }
}

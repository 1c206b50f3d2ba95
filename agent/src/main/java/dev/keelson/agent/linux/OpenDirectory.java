package dev.keelson.agent.linux;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.ToIntFunction;

/**
 * An open directory whose content a container may change at any time. Each operation takes a single name, does not
 * follow symbolic links and does not enter other mounts, so it cannot be led out of the directory. Only the thread that
 * opened it uses it.
 */
public final class OpenDirectory implements Closeable {
  /** These two flags are numbered differently on ARM and PowerPC. */
  private static final boolean ARM_FLAGS = System.getProperty("os.arch", "").matches("aarch64|ppc64.*");

  private static final int O_DIRECTORY = ARM_FLAGS ? 040000 : 0200000;
  private static final int O_NOFOLLOW = ARM_FLAGS ? 0100000 : 0400000;
  private static final int AT_REMOVEDIR = 0x200;
  private static final int SAME_USER = -1;
  private static final long UTIME_NOW = (1 << 30) - 1;
  private static final long UTIME_OMIT = (1 << 30) - 2;

  private final int descriptor;
  private final FileStatus status;
  private final DirectoryReader entries;

  private OpenDirectory(int descriptor) throws IOException {
    try {
      this.status = statusOf(descriptor);
    } catch (IOException failed) {
      Syscalls.LIBC.close(descriptor);
      throw failed;
    }
    this.descriptor = descriptor;
    this.entries = new DirectoryReader(descriptor);
  }

  private static FileStatus statusOf(int descriptor) throws IOException {
    return FileStatus.read(descriptor, RawPath.EMPTY).orElseThrow(() -> new NoSuchFileException("an open file"));
  }

  /**
   * Opens a directory by a path that no container can change. Links in that path are followed.
   *
   * @throws NoSuchFileException if nothing is there
   */
  public static OpenDirectory open(Path path) throws IOException {
    int opened = Syscalls.LIBC.open(RawPath.of(path).terminated(), O_DIRECTORY | Syscalls.O_CLOEXEC, 0);
    if (opened < 0) {
      int errno = Syscalls.errno();
      throw errno == Syscalls.ENOENT ? new NoSuchFileException(path.toString()) : Syscalls.failure(errno, "open", path);
    }
    return new OpenDirectory(opened);
  }

  /** Returns the directory's status at the time it was opened. */
  public FileStatus status() {
    return status;
  }

  /** Returns empty if the name is gone, or if something is mounted there. */
  Optional<FileStatus> status(RawPath name) throws IOException {
    return FileStatus.read(descriptor, name).filter(found -> found.mount() == status.mount());
  }

  DirectoryReader entries() {
    return entries;
  }

  /** Opens a subdirectory; empty if the name is gone, is not a directory, or is a mount point. */
  Optional<OpenDirectory> enter(RawPath name) throws IOException {
    int opened = openAt(name, O_DIRECTORY);
    if (opened < 0) {
      return Optional.empty();
    }
    var directory = new OpenDirectory(opened);
    if (directory.status.mount() != status.mount()) {
      directory.close();
      return Optional.empty();
    }
    return Optional.of(directory);
  }

  /** Returns -1 if the name is gone, or is not what the flags ask for. */
  private int openAt(RawPath name, int flags) throws LinuxFailure {
    int opened = Syscalls.LIBC.openat(descriptor, name.terminated(), flags | O_NOFOLLOW | Syscalls.O_CLOEXEC, 0);
    if (opened < 0) {
      int errno = Syscalls.errno();
      if (errno != Syscalls.ENOENT && errno != Syscalls.ENOTDIR && errno != Syscalls.ELOOP) {
        throw Syscalls.failure(errno, "open", name);
      }
    }
    return opened;
  }

  /** Creates a directory with exactly these permissions, unless the name is taken. */
  public void makeDirectory(RawPath name, int permissions) throws IOException {
    if (Syscalls.LIBC.mkdirat(descriptor, name.terminated(), permissions) < 0) {
      int errno = Syscalls.errno();
      if (errno == Syscalls.EEXIST) {
        return;
      }
      throw Syscalls.failure(errno, "create", name);
    }
    var created = enter(name);
    if (created.isPresent()) {
      try (var directory = created.get()) {
        Syscalls.check(Syscalls.LIBC.fchmod(directory.descriptor, permissions), "change the mode of", name);
      }
    }
  }

  /**
   * Changes the group of a file and, unless it is a symbolic link, its permissions. The file is opened first, so both
   * changes reach the file whose status was read, even if the name is replaced in between.
   */
  public void changeGroup(RawPath name, int group, ToIntFunction<FileStatus> permissions) throws IOException {
    int file = openAt(name, Syscalls.O_PATH);
    if (file < 0) {
      return;
    }
    try {
      var found = statusOf(file);
      if (found.mount() != status.mount()) {
        return;
      }
      Syscalls.check(Syscalls.LIBC.fchownat(file, RawPath.EMPTY.terminated(), SAME_USER, group,
          FileStatus.AT_EMPTY_PATH),
          "change the group of", name);
      if (!found.isLink()) { // fchmod(2) refuses a descriptor that was opened with O_PATH
        Syscalls.check(Syscalls.LIBC.chmod("/proc/self/fd/" + file, permissions.applyAsInt(found)),
            "change the mode of", name);
      }
    } finally {
      Syscalls.LIBC.close(file);
    }
  }

  /** Sets a file's atime and ctime to now, and returns its status; empty if it is gone, immutable or append-only. */
  public Optional<FileStatus> touch(RawPath name) throws IOException {
    long[] times = {0, UTIME_NOW, 0, UTIME_OMIT};
    if (Syscalls.LIBC.utimensat(descriptor, name.terminated(), times, FileStatus.AT_SYMLINK_NOFOLLOW) < 0) {
      int errno = Syscalls.errno();
      if (errno == Syscalls.ENOENT || errno == Syscalls.EPERM) {
        return Optional.empty();
      }
      throw Syscalls.failure(errno, "set the access time of", name);
    }
    return status(name);
  }

  /** Deletes anything but a directory with entries; returns whether the name is gone. */
  boolean delete(RawPath name) throws LinuxFailure {
    int errno = unlink(name, 0);
    if (errno == Syscalls.EISDIR) {
      errno = unlink(name, AT_REMOVEDIR);
    }
    if (errno != 0 && errno != Syscalls.ENOENT && errno != Syscalls.ENOTEMPTY) {
      throw Syscalls.failure(errno, "delete", name);
    }
    return errno != Syscalls.ENOTEMPTY;
  }

  private int unlink(RawPath name, int flags) {
    return Syscalls.LIBC.unlinkat(descriptor, name.terminated(), flags) < 0 ? Syscalls.errno() : 0;
  }

  void move(RawPath name, OpenDirectory target, RawPath newName) throws LinuxFailure {
    Syscalls.check(Syscalls.LIBC.renameat(descriptor, name.terminated(), target.descriptor, newName.terminated()),
        "move", name);
  }

  @Override
  public void close() {
    Syscalls.LIBC.close(descriptor);
  }
}

package dev.keelson.agent.linux;

import dev.keelson.base.file.Mount;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import jnr.ffi.Memory;

/** Calls the kernel through the C library. Thread-safe. */
public final class NativeLinux implements Linux {
  private static final Path FILES = Path.of("/proc/self/fd");

  // Kernel constants that are the same on all 64-bit architectures that Java runs on.
  private static final long MS_BIND = 4096;
  private static final long MS_REC = 1 << 14;
  private static final long MS_PRIVATE = 1 << 18;
  private static final long MS_SLAVE = 1 << 19;
  private static final long MS_SHARED = 1 << 20;
  private static final int MNT_DETACH = 2;
  private static final int UMOUNT_NOFOLLOW = 8;
  private static final long OPENAT2 = 437;
  private static final long RESOLVE_BENEATH = 8;

  /** openat2(2) fails with EAGAIN if a concurrent rename keeps it from guaranteeing the result. */
  private static final int OPEN_TRIES = 100;

  /** {@code struct open_how} of openat2(2): three numbers of 64 bits. */
  private static final class OpenHow {
    static final int BYTES = 24;
    static final int FLAGS = 0;
    static final int RESOLVE = 16;
  }

  /** {@code struct statfs} of statfs(2), on machines with 64 bits. */
  private static final class Statfs {
    static final int BYTES = 120;
    static final int BLOCK_BYTES = 8;
    static final int BLOCKS = 16;
    static final int BLOCKS_UNUSED = 24;
    static final int BLOCKS_FREE = 32;
    static final int FILES = 40;
    static final int FILES_FREE = 48;
  }

  /** Loads the C library now: a worker that is interrupted while it loads would leave it unusable for good. */
  public NativeLinux() {
    var _ = Syscalls.errno();
  }

  @Override
  public void mountTmpfs(Path directory, String options) throws IOException {
    Syscalls.check(Syscalls.LIBC.mount(RawPath.of("tmpfs").terminated(), bytes(directory), "tmpfs", 0, options),
        "mount a tmpfs at", directory);
  }

  @Override
  public void mountHugePages(Path directory, String options) throws IOException {
    Syscalls.check(Syscalls.LIBC.mount(RawPath.of("nodev").terminated(), bytes(directory), "hugetlbfs", 0, options),
        "mount huge pages at", directory);
  }

  @Override
  public void bind(Path source, Path target) throws IOException {
    Syscalls.check(Syscalls.LIBC.mount(bytes(source), bytes(target), "", MS_BIND, ""), "mount", target);
  }

  @Override
  public void bindTree(Path source, Path target) throws IOException {
    Syscalls.check(Syscalls.LIBC.mount(bytes(source), bytes(target), "", MS_BIND | MS_REC, ""), "mount", target);
  }

  /** With MS_SLAVE, a mount without copies returns to what it was before it was shared: private, or a slave. */
  @Override
  public void setShared(Path target, boolean shared) throws IOException {
    Syscalls.check(Syscalls.LIBC.mount(bytes(target), bytes(target), "", shared ? MS_SHARED : MS_SLAVE, ""),
        "change the propagation of", target);
  }

  @Override
  public void detach(Path target) throws IOException {
    if (!Umount.unmountLazily(target, this)) {
      unmount(target);
    }
  }

  @Override
  public void unmount(Path target) throws IOException {
    Syscalls.check(Syscalls.LIBC.umount2(bytes(target), MNT_DETACH | UMOUNT_NOFOLLOW), "unmount", target);
  }

  @Override
  public void unmountTree(Path target) throws IOException {
    Syscalls.check(Syscalls.LIBC.mount(bytes(target), bytes(target), "", MS_REC | MS_PRIVATE, ""), "unshare", target);
    detach(target);
  }

  @Override
  public List<Mount> mounts() throws IOException {
    return Mount.readTable(Mount.OWN_TABLE);
  }

  @Override
  public boolean isMountPoint(Path directory) throws IOException {
    try (var inner = OpenDirectory.open(directory); var outer = OpenDirectory.open(directory.resolve(".."))) {
      return inner.status().mount() != outer.status().mount();
    }
  }

  @Override
  public FileSystemSize space(Path path) throws IOException {
    var struct = Memory.allocateDirect(Syscalls.RUNTIME, Statfs.BYTES);
    Syscalls.check(Syscalls.LIBC.statfs(bytes(path), struct), "read the file system statistics of", path);
    long block = struct.getLongLong(Statfs.BLOCK_BYTES);
    return new FileSystemSize(block * struct.getLongLong(Statfs.BLOCKS), block * struct.getLongLong(Statfs.BLOCKS_FREE),
        struct.getLongLong(Statfs.FILES), struct.getLongLong(Statfs.FILES_FREE),
        block * (struct.getLongLong(Statfs.BLOCKS) - struct.getLongLong(Statfs.BLOCKS_UNUSED)));
  }

  @Override
  public OpenHandle openBelow(Path directory, Path part) throws IOException {
    int top = Syscalls.LIBC.open(bytes(directory), Syscalls.O_PATH | Syscalls.O_CLOEXEC, 0);
    Syscalls.check(top, "open", directory);
    try {
      return new OpenFile(openBelow(top, directory, part));
    } finally {
      Syscalls.LIBC.close(top);
    }
  }

  private static int openBelow(int top, Path directory, Path part) throws IOException {
    var how = Memory.allocateDirect(Syscalls.RUNTIME, OpenHow.BYTES, true);
    how.putLongLong(OpenHow.FLAGS, Syscalls.O_PATH | Syscalls.O_CLOEXEC);
    how.putLongLong(OpenHow.RESOLVE, RESOLVE_BENEATH);
    long file = -1;
    int errno = Syscalls.EAGAIN;
    for (int i = 0; i < OPEN_TRIES && file < 0 && errno == Syscalls.EAGAIN; i++) {
      file = Syscalls.LIBC.syscall(OPENAT2, top, bytes(part), how, OpenHow.BYTES);
      errno = Syscalls.errno();
    }
    if (file < 0 && errno == Syscalls.ENOENT) {
      throw new NoSuchFileException(directory.resolve(part).toString());
    }
    if (file < 0) {
      throw Syscalls.failure(errno, "open", part + " in " + directory);
    }
    return Math.toIntExact(file);
  }

  private record OpenFile(int number) implements OpenHandle {
    @Override
    public Path path() {
      return FILES.resolve(Integer.toString(number));
    }

    @Override
    public void close() {
      Syscalls.LIBC.close(number);
    }
  }

  private static byte[] bytes(Path path) {
    return RawPath.of(path).terminated();
  }
}

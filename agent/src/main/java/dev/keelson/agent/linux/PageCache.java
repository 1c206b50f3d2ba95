package dev.keelson.agent.linux;

import java.io.IOException;
import java.nio.file.Path;

/** Flushes and drops the kernel's page cache. */
public final class PageCache {
  private static final int POSIX_FADV_DONTNEED = 4;

  private PageCache() {}

  /** Advises the kernel to drop the file's clean pages, so that the next read comes from the disk. */
  public static void drop(Path path) throws IOException {
    int file = open(path);
    int _ = Syscalls.LIBC.posix_fadvise(file, 0, 0, POSIX_FADV_DONTNEED);
    int _ = Syscalls.LIBC.close(file);
  }

  /** Returns when all data of the file system with this file is on its disk. */
  public static void syncFileSystem(Path path) throws IOException {
    int file = open(path);
    try {
      Syscalls.check(Syscalls.LIBC.syncfs(file), "sync the file system of", path);
    } finally {
      int _ = Syscalls.LIBC.close(file);
    }
  }

  private static int open(Path path) throws IOException {
    return Syscalls.check(Syscalls.LIBC.open(RawPath.of(path).terminated(), Syscalls.O_CLOEXEC, 0), "open", path);
  }
}

package dev.keelson.agent.linux;

import jnr.ffi.Pointer;
import jnr.ffi.annotations.In;
import jnr.ffi.annotations.Out;
import jnr.ffi.types.u_int64_t;

/** Functions of the C library. Each returns -1 on failure and sets errno. Paths are bytes that end with a zero. */
public interface LibC {
  int mount(@In byte[] source, @In byte[] target, @In String type, @u_int64_t long flags, @In String data);

  int umount2(@In byte[] target, int flags);

  int statfs(@In byte[] path, @Out Pointer answer);

  int open(@In byte[] path, int flags, int mode);

  int openat(int directory, @In byte[] path, int flags, int mode);

  int close(int file);

  int statx(int directory, @In byte[] path, int flags, int mask, @Out byte[] answer);

  long getdents64(int directory, @Out byte[] entries, long bytes);

  long lseek(int file, long position, int whence);

  int syncfs(int file);

  /** Returns the error's number instead of setting errno. */
  int posix_fadvise(int file, long offset, long bytes, int advice);

  int mkdirat(int directory, @In byte[] path, int mode);

  int unlinkat(int directory, @In byte[] path, int flags);

  int renameat(int directory, @In byte[] path, int newDirectory, @In byte[] newPath);

  int fchownat(int directory, @In byte[] path, int user, int group, int flags);

  int utimensat(int directory, @In byte[] path, @In long[] times, int flags);

  int fchmod(int file, int mode);

  int chmod(@In String path, int mode);

  /** Calls openat2(2), for which the C library has no wrapper. */
  long syscall(long number, int directory, @In byte[] path, @In Pointer how, long howBytes);

  String strerror(int errno);
}

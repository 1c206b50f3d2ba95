package dev.keelson.agent.linux;

import jnr.ffi.LastError;
import jnr.ffi.LibraryLoader;
import jnr.ffi.Runtime;

/** Loads the C library, with {@link NativeLinux} or at the first call, and converts its errors to exceptions. */
final class Syscalls {
  static final LibC LIBC = LibraryLoader.create(LibC.class).load("c");
  static final Runtime RUNTIME = Runtime.getRuntime(LIBC);

  // These kernel constants are the same on all 64-bit architectures that Java runs on.
  static final int EPERM = 1;
  static final int ENOENT = 2;
  static final int EAGAIN = 11;
  static final int EEXIST = 17;
  static final int ENOTDIR = 20;
  static final int EISDIR = 21;
  static final int ENOTEMPTY = 39;
  static final int ELOOP = 40;
  static final int O_PATH = 010000000;
  static final int O_CLOEXEC = 02000000;

  private Syscalls() {}

  /** Returns the errno of this thread's last call. */
  static int errno() {
    return LastError.getLastError(RUNTIME);
  }

  /** Returns the result of a call, or throws if the call has failed. */
  static int check(int result, String what, Object file) throws LinuxFailure {
    if (result < 0) {
      throw failure(errno(), what, file);
    }
    return result;
  }

  static LinuxFailure failure(int errno, String what, Object file) {
    var remedy = errno == EPERM ? "; the agent has to run as root" : "";
    return new LinuxFailure("cannot " + what + " " + file + ": " + LIBC.strerror(errno) + remedy, errno);
  }
}

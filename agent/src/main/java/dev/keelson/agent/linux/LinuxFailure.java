package dev.keelson.agent.linux;

import java.io.IOException;

/** A system call failed. */
public final class LinuxFailure extends IOException {
  /** EXDEV: a path escapes from the directory that it must stay in. */
  public static final int EXDEV = 18;

  /** EINVAL: the kernel does not accept an argument. */
  public static final int EINVAL = 22;

  private final int errno;

  public LinuxFailure(String message, int errno) {
    super(message);
    this.errno = errno;
  }

  public int errno() {
    return errno;
  }
}

package dev.keelson.agent.linux;

import java.io.IOException;

/** A system call failed. */
public final class LinuxFailure extends IOException {
  /** The kernel's number (EXDEV) for a path that leaves where it has to stay. */
  public static final int LEADS_OUT = 18;

  /** The kernel's number (EINVAL) for an argument that it does not know. */
  public static final int INVALID = 22;

  private static final long serialVersionUID = 1;

  private final int errno;

  public LinuxFailure(String message, int errno) {
    super(message);
    this.errno = errno;
  }

  /** The kernel's number of the reason. */
  public int errno() {
    return errno;
  }
}

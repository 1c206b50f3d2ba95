package dev.keelson.etcdctl.process;

import dev.keelson.etcdctl.terminal.Failure;

/** How a program has ended, encoded as by waitpid(2). */
public record ExitStatus(int bits) {
  private static final int SIGNAL = 0x7f;
  private static final int CORE_DUMPED = 0x80;

  public boolean isSuccess() {
    return bits == 0;
  }

  public boolean isSignaled() {
    return (bits & SIGNAL) != 0;
  }

  /** Returns the exit code; 255 after a signal, which is how a shell sees Go's -1. */
  public int code() {
    return isSignaled() ? 255 : bits >> 8;
  }

  /** Throws a {@link Failure} with the program's exit code and Go's text, unless it has succeeded. */
  public void requireSuccess() {
    if (isSignaled()) {
      var dumped = (bits & CORE_DUMPED) == 0 ? "" : " (core dumped)";
      throw new Failure(code(), "signal: " + Posix.signalName(bits & SIGNAL) + dumped);
    }
    if (!isSuccess()) {
      throw new Failure(code(), "exit status " + code());
    }
  }
}

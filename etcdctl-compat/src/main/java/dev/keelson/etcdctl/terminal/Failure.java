package dev.keelson.etcdctl.terminal;

/** The command has failed: contains the message for the user, and the exit code. */
public final class Failure extends RuntimeException {
  private final int exitCode;

  public Failure(int exitCode, String text) {
    super(text, null, false, false);
    this.exitCode = exitCode;
  }

  public static Failure error(String text) {
    return new Failure(ExitCode.ERROR, text);
  }

  public static Failure badArguments(String text) {
    return new Failure(ExitCode.BAD_ARGUMENTS, text);
  }

  /** Ends with an exit code without printing anything. */
  public static Failure silent(int exitCode) {
    return new Failure(exitCode, "");
  }

  public int exitCode() {
    return exitCode;
  }

  /** Returns the message, which is empty for a silent failure. */
  public String text() {
    return String.valueOf(getMessage());
  }
}

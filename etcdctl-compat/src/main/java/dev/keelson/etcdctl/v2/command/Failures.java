package dev.keelson.etcdctl.v2.command;

import dev.keelson.etcdctl.terminal.Failure;
import dev.keelson.etcdctl.v2.client.ClientException;

/** Formats errors like etcdctl: two blanks after the colon, and the error of every endpoint below. */
public final class Failures {
  private static final String ERROR = "Error:  ";

  private Failures() {}

  static Failure badArguments(String text) {
    return new Failure(ExitCode.BAD_ARGUMENTS, ERROR + text);
  }

  /** Returns a failure without the "Error:" prefix. */
  static Failure plain(String text) {
    return new Failure(ExitCode.BAD_ARGUMENTS, text);
  }

  public static Failure of(ClientException failure, int exitCode) {
    return new Failure(exitCode, ERROR + failure.text() + failure.detail());
  }
}

package dev.keelson.etcdctl.v3.session;

import dev.keelson.etcdctl.terminal.Lines;
import dev.keelson.etcdctl.terminal.Terminal;
import java.io.IOException;

/** Asks for a password without showing it. */
public final class PasswordReader {
  private final Terminal terminal;

  public PasswordReader(Terminal terminal) {
    this.terminal = terminal;
  }

  /** Prompts for a password, and returns an empty string at the end of the input. */
  public String prompt(String prompt) throws InterruptedException {
    terminal.out().print(prompt);
    terminal.out().flush();
    echo("-echo");
    try {
      return readLine();
    } finally {
      echo("echo");
      terminal.out().print("\n");
      terminal.out().flush();
    }
  }

  /** Reads a password without a prompt, for scripts. */
  public String readLine() {
    return new Lines(terminal.in()).next().orElse("").strip();
  }

  /** Runs stty, which prints its own error if there is no terminal. */
  private static void echo(String mode) throws InterruptedException {
    try {
      new ProcessBuilder("stty", mode).inheritIO().start().waitFor();
    } catch (IOException missing) {
      // Without stty, the password is visible while it is typed.
      return;
    }
  }
}

package dev.keelson.setup.machine;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Prompts the user of a command. */
public final class Terminal {
  private Terminal() {}

  /** Whether standard input is a terminal. The output may be piped even while a user watches. */
  public static boolean isInteractive() {
    try {
      return Files.readSymbolicLink(Path.of("/proc/self/fd/0")).toString().matches("/dev/(pts/.*|tty.*|console)");
    } catch (IOException closed) {
      return false;
    }
  }

  /** Returns the answer, which is empty at the end of the input. */
  public static String ask(String question) throws IOException {
    System.err.print(question);
    System.err.flush();
    var answer = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).readLine();
    return answer == null ? "" : answer.strip();
  }
}

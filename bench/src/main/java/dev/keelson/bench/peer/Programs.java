package dev.keelson.bench.peer;

import java.io.IOException;
import java.nio.charset.Charset;
import java.util.List;

/** Runs short commands. */
public final class Programs {
  private Programs() {}

  /** Waits for the command, and returns what it has printed; fails with that text unless it exits with 0. */
  public static String run(List<String> command) throws IOException, InterruptedException {
    var process = new ProcessBuilder(command).redirectErrorStream(true).start();
    var output = new String(process.getInputStream().readAllBytes(), Charset.defaultCharset());
    if (process.waitFor() != 0) {
      throw new IOException(String.join(" ", command) + ": " + output.strip());
    }
    return output;
  }
}

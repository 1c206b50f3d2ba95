package dev.keelson.acceptance.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** The output and exit code of a command. */
public record Ran(String out, String err, int exit) {
  /**
   * Runs a command without input. Its output goes to files, because daemons that it starts would keep a pipe open.
   *
   * @param what names the command in errors
   * @throws OutOfTime if it takes longer than the limit; it is then killed with its children
   */
  public static Ran of(ProcessBuilder command, Duration limit, String what) {
    try {
      var out = Files.createTempFile("keelson-command-", ".out");
      var err = Files.createTempFile("keelson-command-", ".err");
      var process = command.redirectOutput(out.toFile()).redirectError(err.toFile()).start();
      process.getOutputStream().close();
      if (!process.waitFor(limit.toSeconds(), TimeUnit.SECONDS)) {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
        throw new OutOfTime(what + " does not end:\n" + take(out) + take(err));
      }
      return new Ran(take(out), take(err), process.exitValue());
    } catch (IOException failed) {
      throw new UncheckedIOException("cannot run " + what, failed);
    } catch (InterruptedException interrupted) {
      throw new IllegalStateException("interrupted while running " + what, interrupted);
    }
  }

  private static String take(Path file) throws IOException {
    var text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    Files.delete(file);
    return text;
  }

  @Override
  public String toString() {
    return "exit code " + exit + "\nstandard output:\n" + out + "\nstandard error:\n" + err;
  }
}

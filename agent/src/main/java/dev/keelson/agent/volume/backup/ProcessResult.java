package dev.keelson.agent.volume.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.keelson.agent.volume.jail.Jail;
import dev.keelson.base.worker.Threads;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The exit code of a jailed program, and the end of its standard error. */
record ProcessResult(int code, String errors) {
  private static final int KEPT_CHARACTERS = 8_192;
  private static final int SHOWN_CHARACTERS = 300;

  /** Passes on the lines of standard output, from another thread. After an interrupt, the program has exited too. */
  static ProcessResult await(Process process, Consumer<String> output) throws InterruptedException {
    return await(process, output, _ -> { });
  }

  /** Also passes on the lines of standard error, from a third thread. */
  static ProcessResult await(Process process, Consumer<String> output, Consumer<String> error)
      throws InterruptedException {
    var errors = new StringBuilder();
    var keepErrors = error.andThen(
        line -> errors.append(line).append('\n').delete(0, Math.max(0, errors.length() - KEPT_CHARACTERS)));
    var readers = List.of(read(process.getInputStream(), output), read(process.getErrorStream(), keepErrors));
    try {
      int code = process.waitFor();
      for (var reader : readers) {
        reader.join();
      }
      return new ProcessResult(code, errors.toString());
    } finally {
      Jail.kill(process);
    }
  }

  /** A platform thread, because reading a pipe would occupy the carrier of a virtual one for hours. */
  private static Thread read(InputStream stream, Consumer<String> consumer) {
    return Threads.startPlatform("backup output", () -> {
      try (var lines = new BufferedReader(new InputStreamReader(stream, UTF_8))) {
        for (var line = lines.readLine(); line != null; line = lines.readLine()) {
          consumer.accept(line);
        }
      } catch (IOException _) {
        // The program was killed, which its exit code shows.
      }
    });
  }

  boolean mentions(String... phrases) {
    return Stream.of(phrases).anyMatch(errors.toLowerCase(Locale.ROOT)::contains);
  }

  /** Returns one short line without control characters, which file names and hooks could send to a terminal. */
  static String brief(String text) {
    var line = text.replaceAll("[\\p{Cc} ]+", " ").strip();
    return line.length() <= SHOWN_CHARACTERS ? line : line.substring(0, SHOWN_CHARACTERS) + " ...";
  }
}

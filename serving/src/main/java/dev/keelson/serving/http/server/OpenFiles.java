package dev.keelson.serving.http.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads this process's limit for open files. */
final class OpenFiles {
  private static final String LIMIT = "Max open files";
  /** The default limit of Linux. */
  private static final long DEFAULT_MAX = 1_024;

  private OpenFiles() {}

  static long max() {
    try (var limits = Files.lines(Path.of("/proc/self/limits"))) {
      return limits.filter(line -> line.startsWith(LIMIT)).mapToLong(OpenFiles::parseSoftLimit).findFirst()
          .orElse(DEFAULT_MAX);
    } catch (IOException noProc) {
      return Long.MAX_VALUE; // without /proc the limit is unknown
    }
  }

  /** Parses the soft limit, which the JVM has raised to the hard limit at its start. */
  static long parseSoftLimit(String line) {
    var word = line.substring(LIMIT.length()).strip().split(" +", 2)[0];
    return word.equals("unlimited") ? Long.MAX_VALUE : Long.parseLong(word);
  }
}

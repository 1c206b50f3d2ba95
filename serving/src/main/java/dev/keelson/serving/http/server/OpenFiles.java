package dev.keelson.serving.http.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** How many files and connections this process may have open. */
final class OpenFiles {
  private static final String LIMIT = "Max open files";
  /** The default limit of Linux. */
  private static final long USUAL_MAX = 1_024;

  private OpenFiles() {}

  static long max() {
    try (var limits = Files.lines(Path.of("/proc/self/limits"))) {
      return limits.filter(line -> line.startsWith(LIMIT)).mapToLong(OpenFiles::soft).findFirst().orElse(USUAL_MAX);
    } catch (IOException elsewhere) {
      return Long.MAX_VALUE; // a system without /proc: what does not fit fails there one by one
    }
  }

  /** Java has raised it to the hard one when it started. */
  static long soft(String line) {
    var word = line.substring(LIMIT.length()).strip().split(" +", 2)[0];
    return word.equals("unlimited") ? Long.MAX_VALUE : Long.parseLong(word);
  }
}

package dev.keelson.etcdctl.terminal;

import dev.keelson.base.Octets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The arguments and environment variables of this process. Java replaces bytes that are not valid UTF-8; only then the
 * original ones are read from the kernel.
 */
public final class ProcessInputs {
  private static final char REPLACEMENT = '\ufffd';

  private ProcessInputs() {}

  /** Returns the arguments that Java decoded as {@code read}, with any invalid UTF-8 bytes restored. */
  public static List<String> arguments(String[] read) {
    var words = List.of(read);
    if (words.stream().allMatch(ProcessInputs::isIntact)) {
      return words;
    }
    var all = words(ownFile("cmdline"));
    return all.size() < words.size() ? words : all.subList(all.size() - words.size(), all.size());
  }

  static Map<String, String> environment() {
    var read = System.getenv();
    if (read.values().stream().allMatch(ProcessInputs::isIntact)) {
      return read;
    }
    var variables = new HashMap<>(read);
    variables.putAll(variables(ownFile("environ")));
    return variables;
  }

  /** Parses an environment in the format of {@code /proc/PID/environ}. */
  public static Map<String, String> variables(byte[] environ) {
    var variables = new LinkedHashMap<String, String>();
    for (var entry : words(environ)) {
      var equals = entry.indexOf('=');
      if (equals > 0) {
        variables.put(entry.substring(0, equals), entry.substring(equals + 1));
      }
    }
    return variables;
  }

  private static boolean isIntact(String word) {
    return word.indexOf(REPLACEMENT) < 0;
  }

  /** Splits NUL-terminated strings. */
  private static List<String> words(byte[] bytes) {
    var parts = List.of(Octets.text(bytes).split("\0", -1));
    return parts.subList(0, parts.size() - 1);
  }

  private static byte[] ownFile(String name) {
    try {
      return Files.readAllBytes(Path.of("/proc/self", name));
    } catch (IOException notLinux) {
      return new byte[0]; // not Linux, so Java's decoded values are used
    }
  }
}

package dev.keelson.agent.pod.environment;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * Parses the file of a {@code fileKeyRef}: lines of {@code NAME='value'}, a subset of the shell's syntax. Errors never
 * quote the file, because it may hold secrets and they end up in events.
 */
public final class EnvFile {
  /** A container writes the file, and the agent's heap has to hold it. */
  public static final int BYTES_MAX = 1 << 20;

  private static final String BYTE_ORDER_MARK = "\uFEFF";

  private final List<String> lines;
  /** The number of lines that have been read. */
  private int line;

  /** Reads files of a pod's volumes. */
  @FunctionalInterface
  public interface Reader {
    /** Empty if the file does not exist. Returns more than {@link #BYTES_MAX} only to show that it is too large. */
    Optional<byte[]> read(String volume, String path) throws ConfigFailure, InterruptedException;
  }

  private EnvFile(byte[] content) {
    var text = new String(content, StandardCharsets.UTF_8);
    this.lines = List.of(text.substring(text.startsWith(BYTE_ORDER_MARK) ? 1 : 0).split("\r?\n", -1));
  }

  /** The value that a {@code fileKeyRef} selects; empty if it is optional and missing. */
  static Optional<String> value(JsonNode reference, Reader reader) throws ConfigFailure, InterruptedException {
    var volume = reference.path("volumeName").asText();
    var path = reference.path("path").asText();
    var key = reference.path("key").asText();
    var file = "file \"" + path + "\" of volume \"" + volume + "\"";
    var content = reader.read(volume, path);
    Optional<String> value;
    try {
      value = content.isEmpty() ? Optional.empty() : find(content.get(), key);
    } catch (ConfigFailure invalid) {
      throw new ConfigFailure("couldn't parse env " + file + ": " + invalid.text());
    }
    if (value.isEmpty() && !reference.path("optional").asBoolean(false)) {
      throw new ConfigFailure("environment variable key \"" + key + "\" not found in " + file
          + (content.isEmpty() ? ": the file does not exist" : ""));
    }
    return value;
  }

  /** As in kubelet, the first assignment counts, and what follows it is not checked. */
  private static Optional<String> find(byte[] content, String key) throws ConfigFailure {
    if (content.length > BYTES_MAX) {
      throw new ConfigFailure("it is larger than " + (BYTES_MAX >> 20) + " MiB");
    }
    return new EnvFile(content).find(key);
  }

  private Optional<String> find(String key) throws ConfigFailure {
    while (line < lines.size()) {
      var text = lines.get(line++).stripLeading();
      if (isComment(text)) {
        continue;
      }
      int equals = text.indexOf('=');
      if (equals <= 0 || Character.isWhitespace(text.charAt(equals - 1))) {
        throw invalid(line, "expected NAME='value'");
      }
      var value = assigned(text.substring(equals + 1));
      if (text.substring(0, equals).equals(key)) {
        return Optional.of(value);
      }
    }
    return Optional.empty();
  }

  /** Reads a value from the text after {@code =}, and from further lines up to its closing quote. */
  private String assigned(String start) throws ConfigFailure {
    int first = line;
    if (start.startsWith(" ") || start.startsWith("\t")) {
      return ""; // For a shell, the rest of the line is a command.
    }
    if (!start.startsWith("'")) {
      throw invalid(first, "value must be enclosed in single quotes");
    }
    var value = new StringBuilder();
    var rest = start.substring(1);
    while (!rest.contains("'")) {
      if (line == lines.size()) {
        throw invalid(first, "unclosed single quote");
      }
      value.append(rest).append('\n');
      rest = lines.get(line++);
    }
    int quote = rest.indexOf('\'');
    if (!isComment(rest.substring(quote + 1).stripLeading())) {
      throw invalid(line, "unexpected content after closing quote");
    }
    if (value.append(rest, 0, quote).indexOf("\0") >= 0) {
      throw invalid(first, "value contains a NUL character");
    }
    return value.toString();
  }

  private static boolean isComment(String text) {
    return text.isEmpty() || text.startsWith("#");
  }

  private static ConfigFailure invalid(int line, String cause) {
    return new ConfigFailure("invalid environment variable format at line " + line + ": " + cause);
  }
}

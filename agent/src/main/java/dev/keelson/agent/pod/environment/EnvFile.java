package dev.keelson.agent.pod.environment;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Parses the file of a {@code fileKeyRef}: lines of {@code NAME='value'}, a subset of the shell's syntax. Errors never
 * quote the file, because it may hold secrets and they end up in events.
 */
public final class EnvFile {
  /** A container writes the file, and the agent's heap has to hold it. */
  public static final int BYTES_MAX = 1 << 20;

  private static final Pattern LINE_END = Pattern.compile("\r?\n");
  private static final String BYTE_ORDER_MARK = "\uFEFF";

  private final Iterator<String> lines;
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
    this.lines = LINE_END.splitAsStream(text.substring(text.startsWith(BYTE_ORDER_MARK) ? 1 : 0)).iterator();
  }

  /** Looks up the keys. As in kubelet, the first assignment counts, and parsing stops when all keys are found. */
  static Map<String, String> find(byte[] content, Set<String> keys) throws ConfigFailure {
    if (content.length > BYTES_MAX) {
      throw new ConfigFailure("it is larger than " + (BYTES_MAX >> 20) + " MiB");
    }
    return new EnvFile(content).find(keys);
  }

  private Map<String, String> find(Set<String> keys) throws ConfigFailure {
    var values = new HashMap<String, String>();
    while (values.size() < keys.size() && lines.hasNext()) {
      var text = nextLine().stripLeading();
      if (isComment(text)) {
        continue;
      }
      int equals = text.indexOf('=');
      if (equals <= 0 || Character.isWhitespace(text.charAt(equals - 1))) {
        throw invalid(line, "expected NAME='value'");
      }
      var value = assigned(text.substring(equals + 1));
      var name = text.substring(0, equals);
      if (keys.contains(name)) {
        values.putIfAbsent(name, value);
      }
    }
    return values;
  }

  private String nextLine() {
    line++;
    return lines.next();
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
      if (!lines.hasNext()) {
        throw invalid(first, "unclosed single quote");
      }
      value.append(rest).append('\n');
      rest = nextLine();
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

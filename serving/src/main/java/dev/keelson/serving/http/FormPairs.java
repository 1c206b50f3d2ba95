package dev.keelson.serving.http;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Names and values of a query or form as Go's {@code url.ParseQuery} parses them: malformed pairs are ignored, and the
 * first error is reported.
 */
public record FormPairs(List<Pair> pairs, Optional<String> fault) {
  /** One parameter, decoded. Both are octets, one character for each byte: they need not be text. */
  public record Pair(String name, String value) {}

  public FormPairs {
    pairs = List.copyOf(pairs);
  }

  /** Parses a string that has one character for each byte. */
  public static FormPairs parse(String text) {
    return new Parser().parse(text);
  }

  private static final class Parser {
    private static final String SEMICOLON = "invalid semicolon separator in query";

    private final List<Pair> pairs = new ArrayList<>();
    private @Nullable String fault;

    FormPairs parse(String text) {
      int from = 0;
      while (from < text.length()) {
        int end = text.indexOf('&', from);
        end = end < 0 ? text.length() : end;
        if (end > from) {
          add(text.substring(from, end));
        }
        from = end + 1;
      }
      return new FormPairs(pairs, Optional.ofNullable(fault));
    }

    private void add(String pair) {
      if (pair.indexOf(';') >= 0) {
        fault = SEMICOLON; // Go remembers the last of these, but of other faults the first
        return;
      }
      int equals = pair.indexOf('=');
      try {
        String name = PercentEncoding.decode(equals < 0 ? pair : pair.substring(0, equals), true);
        String value = PercentEncoding.decode(equals < 0 ? "" : pair.substring(equals + 1), true);
        pairs.add(new Pair(name, value));
      } catch (PercentEncoding.BadEscape bad) {
        fault = fault == null ? String.valueOf(bad.getMessage()) : fault;
      }
    }
  }
}

package dev.keelson.setup.support;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Replaces the secrets that are known by value, and then any text that looks like a secret. Immutable. */
final class Redactor {
  static final String MARK = "[redacted]";

  /** Shorter values are parts of ordinary words, and the gaps would give them away. */
  private static final int LENGTH_MIN = 6;
  /** In a JSON log line, quotes within the message have a backslash. */
  private static final String QUOTE = "\\\\?[\"']";
  private static final String NAME = "(?i:password|passwd|passphrase|secret|token|signature|credential|key-data"
      + "|(?:secret|access|api|private)[-_]?key(?:[-_]?id)?)";

  /** The patterns of secrets. Group 1 of each is kept. */
  private static final List<Pattern> SECRET_PATTERNS = List.of(
      Pattern.compile("(-----BEGIN [A-Z ]{0,20}PRIVATE KEY-----)[A-Za-z0-9+/=\\s\\\\]*+"),
      // A password with a slash, unlike a port and a path with an @.
      Pattern.compile("(://)[^\\s/\":@\\[]{1,256}+:(?!\\d{1,5}/)[^\\s\"]{1,512}(?=@)"),
      Pattern.compile("(://)[^\\s/\"]{1,512}(?=@)"),
      Pattern.compile("(Bearer |Basic )[\\w.~+/=-]{8,}+"),
      // A join token. Its ID is public, and says which one was used.
      Pattern.compile("([a-z0-9]{6}\\.)[a-z0-9]{16}(?:\\.[a-z0-9]{32,40})?(?![a-z0-9])"),
      Pattern.compile("()eyJ[\\w-]{8,4096}+\\.[\\w.-]++"),
      Pattern.compile("(" + NAME + "(?:" + QUOTE + ")?(?:=|: ?)" + QUOTE + ")[^\"'\\\\\\n]++"),
      Pattern.compile("(" + NAME + "=)[^\\s\"'\\\\&]++"),
      // A line of a PEM file, or a whole one in base64. Digests and IDs have no capital letters.
      Pattern.compile("()(?<![A-Za-z0-9+/])(?=[a-z0-9+/]*+[A-Z])(?=[A-Za-z+/]*+\\d)[A-Za-z0-9+/]{64,}+"));

  private final Set<String> secrets = new HashSet<>();
  /** The lengths of the secrets by prefix, longest first. A token file can have 100,000 entries, too many to scan. */
  private final Map<String, Set<Integer>> lengths = new HashMap<>();

  Redactor(Collection<String> known) {
    for (var secret : known) {
      if (secret.length() >= LENGTH_MIN) {
        secrets.add(secret);
        lengths.computeIfAbsent(secret.substring(0, LENGTH_MIN), _ -> new TreeSet<>(Comparator.reverseOrder()))
            .add(secret.length());
      }
    }
  }

  String redact(String text) {
    var result = withoutKnown(text);
    for (var pattern : SECRET_PATTERNS) {
      result = pattern.matcher(result).replaceAll("$1" + MARK);
    }
    return result;
  }

  private String withoutKnown(String text) {
    var result = new StringBuilder(text.length());
    int hiddenUntil = 0;
    for (int at = 0; at < text.length(); at++) {
      int end = at + knownLength(text, at);
      if (at >= hiddenUntil && end > at) {
        result.append(MARK);
      } else if (at >= hiddenUntil) {
        result.append(text.charAt(at));
      }
      hiddenUntil = Math.max(hiddenUntil, end);
    }
    return result.toString();
  }

  /** The length of the longest secret that starts here, or 0. */
  private int knownLength(String text, int at) {
    var candidates = at + LENGTH_MIN > text.length() ? null : lengths.get(text.substring(at, at + LENGTH_MIN));
    if (candidates != null) {
      for (int length : candidates) {
        if (at + length <= text.length() && secrets.contains(text.substring(at, at + length))) {
          return length;
        }
      }
    }
    return 0;
  }
}

package dev.keelson.base;

import java.util.Optional;

/** Finds invisible and look-alike characters, as in text pasted from web pages, chats and word processors. */
public final class Typography {
  private static final String QUOTES = "\u2018\u2019\u201a\u201c\u201d\u201e\u00ab\u00bb";

  private Typography() {}

  /** Describes the first such character outside the line's comment, with a remedy. */
  public static Optional<String> problem(String line) {
    var content = beforeComment(line);
    var unindented = content.stripLeading();
    if (unindented.startsWith("```") || unindented.startsWith("~~~")) {
      return Optional.of("a Markdown code fence: remove it");
    }
    for (int i = 0; i < content.length(); i++) {
      var problem = problem(content.charAt(i));
      if (problem.isPresent()) {
        return problem;
      }
    }
    int tab = content.indexOf('\t');
    return tab >= 0 && tab < content.length() - unindented.length() && !unindented.isEmpty()
        ? Optional.of("a tab in its indentation: use spaces")
        : Optional.empty();
  }

  /** Describes a character and its replacement, if it is invisible or looks like an ASCII character. */
  public static Optional<String> problem(char character) {
    if (character < 0x80) {
      return Optional.empty();
    }
    String kind;
    String remedy = "type it again as plain ASCII";
    if (Character.isSpaceChar(character)) {
      kind = Character.isWhitespace(character) ? "a typographic space" : "a no-break space";
      remedy = "use a plain space";
    } else if (Character.getType(character) == Character.FORMAT) {
      kind = "an invisible character";
      remedy = "remove it";
    } else if (isQuote(character)) {
      kind = "a typographic quotation mark";
      remedy = "use straight quotes";
    } else if (Character.getType(character) == Character.DASH_PUNCTUATION || character == '\u2212') {
      kind = "a typographic dash";
    } else if (character >= '\uff01' && character <= '\uff5e') {
      kind = "a full-width character";
    } else {
      return Optional.empty();
    }
    return Optional.of("%s (U+%04X): %s".formatted(kind, (int) character, remedy));
  }

  public static boolean isQuote(char character) {
    return QUOTES.indexOf(character) >= 0;
  }

  /** Includes no-break spaces and invisible characters. */
  public static boolean isBlank(char character) {
    return Character.isWhitespace(character) || Character.isSpaceChar(character)
        || Character.getType(character) == Character.FORMAT;
  }

  /** Removes leading and trailing {@linkplain #isBlank blanks}. */
  public static String strip(String text) {
    int from = 0;
    int to = text.length();
    while (from < to && isBlank(text.charAt(from))) {
      from++;
    }
    while (from < to && isBlank(text.charAt(to - 1))) {
      to--;
    }
    return text.substring(from, to);
  }

  static String beforeComment(String line) {
    for (int at = line.indexOf('#'); at >= 0; at = line.indexOf('#', at + 1)) {
      if (at == 0 || Character.isWhitespace(line.charAt(at - 1))) {
        return line.substring(0, at);
      }
    }
    return line;
  }
}

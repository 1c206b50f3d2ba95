package dev.keelson.orchestrator.cel;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.ArrayDeque;

/**
 * Compiles regular expressions of users. RE2/J expands counted repetitions, and unlike Go does not limit nested ones:
 * {@code ((a{1000}){1000}){1000}} would take all memory.
 */
public final class Patterns {
  /** The maximum number of atoms after expansion. Go allows nested repetitions up to a product of 1,000. */
  private static final long SIZE_MAX = 200_000;
  private static final java.util.regex.Pattern TOKEN = java.util.regex.Pattern.compile(
      "\\\\Q.*?(?:\\\\E|\\z)|\\\\[xpP]\\{\\^?\\w*+\\}|\\\\.|\\(\\?[imsU-]*+\\)"
          + "|\\[\\^?+\\]?+(?:\\[:\\^?\\w++:\\]|\\\\.|[^\\]])*+\\]?|\\{(\\d{1,4})(?:,(\\d{0,4}))?\\}|.",
      java.util.regex.Pattern.DOTALL);

  private Patterns() {}

  /** Compiles a pattern in Go's syntax. Throws {@link PatternSyntaxException} if it is invalid or too large. */
  public static Pattern compile(String pattern) {
    var outer = new ArrayDeque<Long>();
    long total = 0;
    long last = 0;
    for (var token = TOKEN.matcher(pattern); token.find(); ) {
      if (token.group(1) != null) {
        var most = token.group(2) == null || token.group(2).isEmpty() ? token.group(1) : token.group(2);
        long repeated = last * Math.max(1, Long.parseLong(most));
        total += repeated - last;
        last = repeated;
      } else if (token.group().equals("(")) {
        outer.push(total++); // an empty group is repeated too
      } else if (token.group().equals(")") && !outer.isEmpty()) {
        last = total - outer.pop();
      } else {
        last = mayBeNoAtom(token.group()) ? Math.max(last, 1) : 1;
        total += token.end() - token.start();
      }
      if (total > SIZE_MAX) {
        throw new PatternSyntaxException("expression too large");
      }
    }
    return Pattern.compile(pattern);
  }

  /** After an operator, flags or an empty quotation, a repetition applies to what came before them. */
  private static boolean mayBeNoAtom(String token) {
    return "*+?".contains(token) || token.startsWith("(?") || token.startsWith("\\Q");
  }
}

package dev.keelson.orchestrator.value;

import java.util.List;
import java.util.stream.Collectors;

/**
 * Kubernetes' error messages for invalid syntax. The regular expressions in them are only text: values are checked by
 * loops, which neither recurse nor backtrack on long input.
 */
final class Syntax {
  private Syntax() {}

  static String regexError(String rule, String expression, String... examples) {
    return rule + " (" + (examples.length == 0 ? "" : formatExamples(examples)) + "regex used for validation is '"
        + expression + "')";
  }

  private static String formatExamples(String... examples) {
    return List.of(examples).stream().map(example -> "'" + example + "', ")
        .collect(Collectors.joining(" or ", "e.g. ", ""));
  }

  static String tooLong(int charactersMax) {
    return "must be no more than " + charactersMax + " characters";
  }

  static boolean isLower(char c) {
    return c >= 'a' && c <= 'z';
  }

  static boolean isDigit(char c) {
    return c >= '0' && c <= '9';
  }

  static boolean isAlphanumeric(char c) {
    return isLower(c) || (c >= 'A' && c <= 'Z') || isDigit(c);
  }
}

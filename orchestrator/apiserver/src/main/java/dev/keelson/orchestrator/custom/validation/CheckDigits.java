package dev.keelson.orchestrator.custom.validation;

import java.util.function.IntBinaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Validates the string formats that end in a check digit. */
final class CheckDigits {
  /** The prefixes and lengths of the issuers that Kubernetes knows. */
  private static final Pattern CARD = Pattern.compile("(?=.{13}$)4.*|(?=.{14}$)(30[0-5]|36|38).*"
      + "|(?=.{15}$)(34|37|1800|2131).*|(?=.{16}$)(35|4|5[1-5]|6011|65).*");

  private CheckDigits() {}

  static boolean isIsbn10(String text) {
    var digits = text.replaceAll("[\\s-]", "");
    return digits.matches("\\d{9}[\\dX]") && sum(digits, (place, digit) -> (place + 1) * digit) % 11 == 0;
  }

  static boolean isIsbn13(String text) {
    var digits = text.replaceAll("[\\s-]", "");
    return digits.matches("\\d{13}") && sum(digits, (place, digit) -> place % 2 == 0 ? digit : 3 * digit) % 10 == 0;
  }

  /** Checks the issuer prefix and the Luhn checksum. */
  static boolean isCreditCard(String text) {
    var digits = text.replaceAll("\\D", "");
    return CARD.matcher(digits).matches()
        && sum(digits, (place, digit) -> place % 2 == 0 ? digit : 2 * digit % 10 + digit / 5) % 10 == 0;
  }

  /** Returns the weighted sum of the digits. Places count from the right, and X is 10. */
  private static int sum(String digits, IntBinaryOperator weighted) {
    return IntStream.range(0, digits.length())
        .map(i -> weighted.applyAsInt(digits.length() - 1 - i, Math.min(digits.charAt(i) - '0', 10))).sum();
  }
}

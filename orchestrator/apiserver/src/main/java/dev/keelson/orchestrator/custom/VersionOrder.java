package dev.keelson.orchestrator.custom;

import java.util.Comparator;
import java.util.regex.Pattern;

/**
 * The order of preference of versions: {@code v2}, {@code v1}, {@code v2beta1}, {@code v1alpha1}, then all others
 * alphabetically (apimachinery's CompareKubeAwareVersionStrings).
 */
public final class VersionOrder {
  private static final Pattern KNOWN = Pattern.compile("v([1-9]\\d{0,8})(?:(alpha|beta)([1-9]\\d{0,8}))?");

  /** Sorts the preferred version first. */
  public static final Comparator<String> PREFERRED = Comparator.<String>comparingInt(text -> -stability(text))
      .thenComparingInt(text -> -number(text, 1))
      .thenComparingInt(text -> -number(text, 3))
      .thenComparing(Comparator.naturalOrder());

  private VersionOrder() {}

  private static int stability(String text) {
    var version = KNOWN.matcher(text);
    if (!version.matches()) {
      return 0;
    }
    return switch (version.group(2)) {
      case null -> 3;
      case "beta" -> 2;
      default -> 1;
    };
  }

  private static int number(String text, int group) {
    var version = KNOWN.matcher(text);
    var digits = version.matches() ? version.group(group) : null;
    return digits == null ? 0 : Integer.parseInt(digits);
  }
}

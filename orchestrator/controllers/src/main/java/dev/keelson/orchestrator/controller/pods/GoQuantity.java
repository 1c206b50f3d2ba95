package dev.keelson.orchestrator.controller.pods;

import java.util.regex.Pattern;

/** Prints a quantity as a dump of Go's resource.Quantity struct, for {@link TemplateDump}. */
final class GoQuantity {
  private static final Pattern CANONICAL = Pattern.compile("(-?\\d+)(?:([KMGTPE])i|([numkMGTPE])|[eE]([+-]?\\d+))?");
  private static final String BINARY = "KMGTPE";
  private static final String DECIMAL = "num kMGTPE";

  /** The index of "no suffix" in {@link #DECIMAL}. */
  private static final int NO_SUFFIX_INDEX = 3;

  private GoQuantity() {}

  /** Prints a quantity that is in the canonical form that the API server stores. */
  static String print(String text) {
    var parts = CANONICAL.matcher(text);
    if (text.isEmpty() || !parts.matches()) {
      return print(0, 0, text, "");
    }
    long digits = Long.parseLong(parts.group(1));
    if (parts.group(2) != null) {
      return print(digits << (10 * (BINARY.indexOf(parts.group(2)) + 1)), 0, text, "BinarySI");
    }
    if (parts.group(4) != null) {
      return print(digits, Integer.parseInt(parts.group(4)), text, "DecimalExponent");
    }
    var suffix = parts.group(3);
    return print(digits, suffix == null ? 0 : 3 * (DECIMAL.indexOf(suffix) - NO_SUFFIX_INDEX), text, "DecimalSI");
  }

  private static String print(long digits, int scale, String text, String format) {
    return "{i:(resource.int64Amount){value:(int64)" + digits + " scale:(resource.Scale)" + scale
        + "} d:(resource.infDecAmount){Dec:(*inf.Dec)<nil>} s:(string)" + text + " Format:(resource.Format)" + format
        + "}";
  }
}

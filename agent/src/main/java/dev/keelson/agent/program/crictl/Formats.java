package dev.keelson.agent.program.crictl;

import java.io.PrintStream;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Formats tables, IDs, ages and sizes as crictl prints them. */
final class Formats {
  private static final int COLUMN_MIN = 20;
  private static final int COLUMN_GAP = 3;
  private static final int SHORT_ID_LENGTH = 13;
  private static final List<String> SIZE_UNITS = List.of("B", "kB", "MB", "GB", "TB", "PB", "EB");

  private Formats() {}

  /** The first row has the headings. */
  static void printTable(PrintStream out, List<List<String>> rows) {
    var widths = new int[rows.getFirst().size() - 1];
    for (var row : rows) {
      for (int i = 0; i < widths.length; i++) {
        widths[i] = Math.max(Math.max(widths[i], COLUMN_MIN), row.get(i).length() + COLUMN_GAP);
      }
    }
    for (var row : rows) {
      var line = new StringBuilder();
      for (int i = 0; i < widths.length; i++) {
        line.append(row.get(i)).repeat(' ', widths[i] - row.get(i).length());
      }
      out.println(line.append(row.getLast()));
    }
  }

  /** Prints nothing for an empty map. */
  static void printPairs(PrintStream out, String title, Map<String, String> pairs) {
    if (!pairs.isEmpty()) {
      out.println(title + ":");
      new TreeMap<>(pairs).forEach((key, value) -> out.println("\t" + key + " -> " + value));
    }
  }

  static String shortId(String id) {
    var digits = id.replaceFirst("^sha256:", "");
    return digits.substring(0, Math.min(digits.length(), SHORT_ID_LENGTH));
  }

  static String ago(long nanosSince1970, Instant now) {
    return age(Duration.between(Instant.EPOCH.plusNanos(nanosSince1970), now)) + " ago";
  }

  private static String age(Duration age) {
    long seconds = age.toSeconds();
    if (seconds < 60) {
      return seconds < 1 ? "Less than a second" : seconds == 1 ? "1 second" : seconds + " seconds";
    }
    if (age.toMinutes() < 60) {
      return age.toMinutes() == 1 ? "About a minute" : age.toMinutes() + " minutes";
    }
    long hours = age.plusMinutes(30).toHours();
    if (hours < 48) {
      return hours == 1 ? "About an hour" : hours + " hours";
    }
    long days = hours / 24;
    if (days < 60) {
      return days < 14 ? days + " days" : days / 7 + " weeks";
    }
    return days < 2 * 365 ? days / 30 + " months" : Math.max(2, age.toDays() / 365) + " years";
  }

  /** Formats a size with three significant digits, in powers of 1000. */
  static String size(long bytes) {
    var rounded = new BigDecimal(bytes, new MathContext(3, RoundingMode.HALF_EVEN));
    int unit = (rounded.precision() - rounded.scale() - 1) / 3;
    return rounded.movePointLeft(3 * unit).stripTrailingZeros().toPlainString() + SIZE_UNITS.get(unit);
  }
}

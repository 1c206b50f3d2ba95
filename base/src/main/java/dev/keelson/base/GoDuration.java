package dev.keelson.base;

import java.time.Duration;
import java.util.Optional;

/**
 * Parses and formats durations as Go's {@code time} package does: {@code 1h30m}, {@code 1.5s}, {@code 300ms}.
 *
 * <p>The parser is hand-written, because loading regular expressions and BigDecimal would take a tenth of the run time
 * of an etcdctl command.
 */
public final class GoDuration {
  private GoDuration() {}

  /** Parses a duration, and fails with Go's error messages. */
  public static Duration parse(String text) throws GoSyntaxException {
    var start = text.startsWith("-") || text.startsWith("+") ? 1 : 0;
    if (text.length() == start) {
      throw invalid(text);
    }
    if (text.length() == start + 1 && text.charAt(start) == '0') {
      return Duration.ZERO;
    }
    try {
      var nanos = nanos(text, start);
      return Duration.ofNanos(text.startsWith("-") ? -nanos : nanos);
    } catch (ArithmeticException | NumberFormatException tooLong) {
      throw invalid(text);
    }
  }

  /** Parses a duration; empty if the text is invalid or exceeds Go's range. */
  public static Optional<Duration> tryParse(String text) {
    try {
      return Optional.of(parse(text));
    } catch (GoSyntaxException none) {
      return Optional.empty();
    }
  }

  /**
   * Like {@link #tryParse}, but rejects negative values and also accepts the forms of sleep(1): {@code 90}, {@code 7d}.
   */
  public static Optional<Duration> tryParseLenient(String text) {
    if (!text.matches("\\d{1,9}(\\.\\d{1,9})?[mhd]?")) {
      return tryParse(text).filter(duration -> !duration.isNegative());
    }
    // Multiplied after parsing, because these forms may exceed Go's limit of 292 years.
    long unitSeconds = switch (text.charAt(text.length() - 1)) {
      case 'm' -> 60;
      case 'h' -> 3_600;
      case 'd' -> 86_400;
      default -> 1;
    };
    var number = unitSeconds == 1 ? text : text.substring(0, text.length() - 1);
    return tryParse(number + "s").map(duration -> duration.multipliedBy(unitSeconds));
  }

  private static long nanos(String text, int start) throws GoSyntaxException {
    var sum = 0L;
    for (int at = start, end; at < text.length(); at = end) {
      var point = digitsEnd(text, at);
      var hasPoint = point < text.length() && text.charAt(point) == '.';
      var unit = hasPoint ? digitsEnd(text, point + 1) : point;
      if (unit - at == (hasPoint ? 1 : 0)) {
        throw invalid(text);
      }
      end = unitEnd(text, unit);
      var unitNanos = unitNanos(text.substring(unit, end), text);
      var whole = point == at ? 0 : Long.parseLong(text, at, point, 10);
      sum = Math.addExact(sum, Math.multiplyExact(whole, unitNanos));
      sum = Math.addExact(sum, hasPoint ? fraction(text, point + 1, unit, unitNanos) : 0);
    }
    return sum;
  }

  private static int digitsEnd(String text, int start) {
    var end = start;
    while (end < text.length() && isDigit(text.charAt(end))) {
      end++;
    }
    return end;
  }

  private static int unitEnd(String text, int start) {
    var end = start;
    while (end < text.length() && text.charAt(end) != '.' && !isDigit(text.charAt(end))) {
      end++;
    }
    return end;
  }

  private static boolean isDigit(char character) {
    return character >= '0' && character <= '9';
  }

  /** Converts a fraction to nanoseconds. As in Go, digits that would overflow a long are ignored. */
  private static long fraction(String text, int start, int end, long unitNanos) {
    var digits = 0L;
    var scale = 1.0;
    for (var at = start; at < end && digits < Long.MAX_VALUE / 10; at++) {
      digits = digits * 10 + text.charAt(at) - '0';
      scale *= 10;
    }
    return (long) (digits * (unitNanos / scale));
  }

  private static long unitNanos(String unit, String text) throws GoSyntaxException {
    return switch (unit) {
      case "" -> throw new GoSyntaxException("time: missing unit in duration " + GoQuote.octets(text));
      case "ns" -> 1;
      case "us", "µs", "μs" -> 1_000;
      case "ms" -> 1_000_000;
      case "s" -> 1_000_000_000L;
      case "m" -> 60_000_000_000L;
      case "h" -> 3_600_000_000_000L;
      default -> throw new GoSyntaxException(
          "time: unknown unit " + GoQuote.octets(unit) + " in duration " + GoQuote.octets(text));
    };
  }

  private static GoSyntaxException invalid(String text) {
    return new GoSyntaxException("time: invalid duration " + GoQuote.octets(text));
  }

  /** Formats in the largest unit that leaves a digit before the point, without trailing zeros. */
  public static String format(Duration duration) {
    var nanos = duration.toNanos();
    if (nanos == 0) {
      return "0s";
    }
    var sign = nanos < 0 ? "-" : "";
    var absolute = Math.abs(nanos);
    if (absolute < 1_000) {
      return sign + absolute + "ns";
    }
    if (absolute < 1_000_000) {
      return sign + decimal(absolute, 1_000) + "µs";
    }
    if (absolute < 1_000_000_000) {
      return sign + decimal(absolute, 1_000_000) + "ms";
    }
    return sign + hoursMinutes(absolute / 60_000_000_000L) + decimal(absolute % 60_000_000_000L, 1_000_000_000) + "s";
  }

  private static String hoursMinutes(long minutes) {
    if (minutes == 0) {
      return "";
    }
    return minutes < 60 ? minutes + "m" : minutes / 60 + "h" + minutes % 60 + "m";
  }

  /** Formats {@code nanos} in units of {@code unitNanos}, a power of ten, without trailing zeros. */
  private static String decimal(long nanos, long unitNanos) {
    return nanos / unitNanos + fraction(nanos % unitNanos, unitNanos);
  }

  /** Formats {@code rest / unitNanos} as a decimal point and digits; empty for zero. */
  static String fraction(long rest, long unitNanos) {
    if (rest == 0) {
      return "";
    }
    var digits = Long.toString(unitNanos + rest); // the leading 1 preserves leading zeros
    var end = digits.length();
    while (digits.charAt(end - 1) == '0') {
      end--;
    }
    return "." + digits.substring(1, end);
  }
}

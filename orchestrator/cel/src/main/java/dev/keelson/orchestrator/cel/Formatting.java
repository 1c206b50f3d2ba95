package dev.keelson.orchestrator.cel;

import com.google.common.primitives.UnsignedLong;
import dev.cel.common.values.CelByteString;
import dev.keelson.base.GoQuote;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * {@code 'text %s'.format([value])} as in Kubernetes 1.32. Java's CEL follows a later specification, in which lists,
 * maps and numbers look different.
 */
final class Formatting {
  /** The default number of decimal places. */
  static final int DIGITS = 6;

  private static final Pattern CLAUSE = Pattern.compile("%(?:\\.(\\d{1,3}))?(.?)", Pattern.DOTALL);
  private static final String SUPERSCRIPTS = "⁰¹²³⁴⁵⁶⁷⁸⁹";

  private Formatting() {}

  static String format(String text, List<?> arguments) {
    var left = arguments.iterator();
    return CLAUSE.matcher(text).replaceAll(found -> {
      if (found.group().equals("%%")) {
        return "%";
      }
      if (!left.hasNext()) {
        throw new IllegalArgumentException("index " + arguments.size() + " out of range");
      }
      int digits = found.group(1) == null ? DIGITS : Integer.parseInt(found.group(1));
      return Matcher.quoteReplacement(clause(found.group(2), digits, left.next()));
    });
  }

  private static String clause(String verb, int digits, Object value) {
    return switch (verb) {
      case "s" -> Printing.text(value);
      case "d" -> integer(value, 10, "decimal");
      case "o" -> integer(value, 8, "octal");
      case "b" -> value instanceof Boolean truth ? (truth ? "1" : "0") : integer(value, 2, "binary");
      case "x" -> hex(value);
      case "X" -> hex(value).toUpperCase(Locale.ROOT);
      case "f" -> floating(value, number -> fixed(number, digits));
      case "e" -> floating(value, Formatting::scientific);
      default -> throw new IllegalArgumentException(
          "could not parse formatting clause: unrecognized formatting clause " + GoQuote.quote(verb));
    };
  }

  private static String integer(Object value, int radix, String clause) {
    return switch (value) {
      case Long number -> Long.toString(number, radix);
      case UnsignedLong number -> number.toString(radix);
      default -> throw new IllegalArgumentException(
          "error during formatting: " + clause + " clause can only be used on integers");
    };
  }

  private static String hex(Object value) {
    return switch (value) {
      case String text -> HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8));
      case CelByteString bytes -> HexFormat.of().formatHex(bytes.toByteArray());
      default -> integer(value, 16, "hexadecimal");
    };
  }

  private static String floating(Object value, Function<BigDecimal, String> finite) {
    if (!(value instanceof Number given)) {
      throw new IllegalArgumentException("error during formatting: fixed-point and scientific clauses need a number");
    }
    double number = given.doubleValue();
    if (Double.isFinite(number)) {
      return finite.apply(new BigDecimal(number));
    }
    return Double.isNaN(number) ? "NaN" : number > 0 ? "∞" : "-∞";
  }

  private static String fixed(BigDecimal number, int digits) {
    return String.format(Locale.US, "%,." + digits + "f", number.setScale(digits, RoundingMode.HALF_EVEN));
  }

  /** Writes a superscript exponent and ignores the precision of the clause, as Go does. */
  private static String scientific(BigDecimal number) {
    var rounded = number.round(new MathContext(DIGITS + 1, RoundingMode.HALF_EVEN));
    int exponent = rounded.precision() - rounded.scale() - 1;
    var superscript = String.format(Locale.ROOT, "%02d", Math.abs(exponent)).chars()
        .mapToObj(digit -> String.valueOf(SUPERSCRIPTS.charAt(digit - '0'))).collect(Collectors.joining());
    return fixed(rounded.scaleByPowerOfTen(-exponent), DIGITS) + "\u202f×\u202f10" + (exponent < 0 ? "⁻" : "")
        + superscript;
  }
}

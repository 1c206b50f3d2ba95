package dev.keelson.orchestrator.cel;

import dev.cel.common.types.TypeType;
import dev.cel.common.values.CelByteString;
import dev.cel.common.values.NullValue;
import dev.cel.runtime.standard.StringFunction.StringOverload;
import dev.keelson.base.GoQuote;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Converts values to strings as cel-go does, for {@code string()}, and for {@code %s} in a format. */
final class Printing {
  private static final Set<StringOverload> REPLACED = Set.of(
      StringOverload.DOUBLE_TO_STRING, StringOverload.DURATION_TO_STRING, StringOverload.TIMESTAMP_TO_STRING);

  /** Decimal exponents between which Go's {@code %g} writes a number without an exponent. */
  private static final int PLAIN_EXPONENT_MIN = -4;
  private static final int PLAIN_EXPONENT_MAX = 5;

  private static final int NANO_DIGITS = 9;

  private Printing() {}

  /** Whether {@link #add} replaces this standard overload. */
  static boolean replaces(Object overload) {
    return REPLACED.contains(overload);
  }

  static void add(Functions functions) {
    functions
        .standard("string", "double_to_string", Double.class, Printing::text)
        .standard("string", "duration_to_string", Duration.class, Printing::text)
        .standard("string", "timestamp_to_string", Instant.class, Printing::text);
  }

  static String text(Object value) {
    return switch (value) {
      case Double number -> shortest(number);
      case String _, Number _, Boolean _ -> value.toString();
      case CelByteString bytes -> new String(bytes.toByteArray(), StandardCharsets.UTF_8);
      case Duration time -> BigDecimal.valueOf(time.getSeconds()).add(BigDecimal.valueOf(time.getNano(), NANO_DIGITS))
          .stripTrailingZeros().toPlainString() + "s";
      case Instant time -> time.toString().replaceFirst("(\\.\\d*[1-9])0+Z", "$1Z");
      case NullValue _ -> "null";
      case TypeType type -> type.containingTypeName();
      case Collection<?> list -> list.stream().map(Printing::literal).collect(Collectors.joining(", ", "[", "]"));
      case Map<?, ?> map -> map.entrySet().stream().sorted(Comparator.comparing(entry -> literal(entry.getKey())))
          .map(entry -> literal(entry.getKey()) + ":" + literal(entry.getValue()))
          .collect(Collectors.joining(", ", "{", "}"));
      default -> throw new IllegalArgumentException("string clause can only be used on strings, bools, bytes, ints,"
          + " doubles, maps, lists, types, durations, and timestamps");
    };
  }

  /** Within lists and maps, values look as they do in expressions. */
  private static String literal(Object value) {
    return switch (value) {
      case String text -> GoQuote.quote(text);
      case CelByteString bytes -> "b" + GoQuote.quote(bytes.toByteArray());
      case Double number when Double.isFinite(number) ->
          new BigDecimal(number).setScale(Formatting.DIGITS, RoundingMode.HALF_EVEN).toPlainString();
      case Double number -> GoQuote.quote(shortest(number));
      case Duration time -> "duration(\"" + text(time) + "\")";
      case Instant time -> "timestamp(\"" + text(time) + "\")";
      default -> text(value);
    };
  }

  private static String shortest(double number) {
    if (!Double.isFinite(number)) {
      return Double.isNaN(number) ? "NaN" : number > 0 ? "+Inf" : "-Inf";
    }
    var digits = BigDecimal.valueOf(number).stripTrailingZeros();
    int exponent = digits.precision() - digits.scale() - 1;
    return exponent >= PLAIN_EXPONENT_MIN && exponent <= PLAIN_EXPONENT_MAX ? digits.toPlainString()
        : digits.scaleByPowerOfTen(-exponent).toPlainString() + String.format(Locale.ROOT, "e%+03d", exponent);
  }
}

package dev.keelson.serving.grpc;

import io.grpc.Status;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/** Parses the value of {@code grpc-timeout}: up to eight digits and a unit. */
public final class Timeout {
  /** The status after a timeout, with the text of Go's contexts. */
  static final Status EXCEEDED = Status.DEADLINE_EXCEEDED.withDescription("context deadline exceeded");

  private static final int DIGITS_MAX = 8;

  private Timeout() {}

  /** Parses a timeout; empty if the text is malformed. */
  public static OptionalLong nanos(CharSequence text) {
    int digits = text.length() - 1;
    if (digits < 1 || digits > DIGITS_MAX) {
      return OptionalLong.empty();
    }
    long value = 0;
    for (int i = 0; i < digits; i++) {
      int digit = text.charAt(i) - '0';
      if (digit < 0 || digit > 9) {
        return OptionalLong.empty();
      }
      value = value * 10 + digit;
    }
    return inUnit(value, text.charAt(digits));
  }

  /** 99,999,999 hours are more nanoseconds than a long has: {@link TimeUnit} saturates. */
  private static OptionalLong inUnit(long value, char unit) {
    return switch (unit) {
      case 'H' -> OptionalLong.of(TimeUnit.HOURS.toNanos(value));
      case 'M' -> OptionalLong.of(TimeUnit.MINUTES.toNanos(value));
      case 'S' -> OptionalLong.of(TimeUnit.SECONDS.toNanos(value));
      case 'm' -> OptionalLong.of(TimeUnit.MILLISECONDS.toNanos(value));
      case 'u' -> OptionalLong.of(TimeUnit.MICROSECONDS.toNanos(value));
      case 'n' -> OptionalLong.of(value);
      default -> OptionalLong.empty();
    };
  }
}

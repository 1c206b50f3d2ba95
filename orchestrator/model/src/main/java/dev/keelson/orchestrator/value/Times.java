package dev.keelson.orchestrator.value;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;

/** Formats and parses times as Kubernetes does: RFC 3339 in UTC, with whole seconds or microseconds. */
public final class Times {
  /** Go's zero time, which Kubernetes writes as null. */
  public static final Instant ZERO = Instant.parse("0001-01-01T00:00:00Z");

  private static final int CANONICAL_CHARS = "2006-01-02T15:04:05Z".length();
  private static final int NANOS_PER_MICRO = 1000;

  private Times() {}

  /** Formats a metav1.Time: {@code 2006-01-02T15:04:05Z}. */
  public static String seconds(Instant time) {
    var text = new StringBuilder(CANONICAL_CHARS);
    appendSeconds(text, LocalDateTime.ofEpochSecond(time.getEpochSecond(), 0, ZoneOffset.UTC));
    return text.append('Z').toString();
  }

  /** Formats a metav1.MicroTime: {@code 2006-01-02T15:04:05.000000Z}. */
  public static String micros(Instant time) {
    var text = new StringBuilder(CANONICAL_CHARS + 7);
    appendSeconds(text, LocalDateTime.ofEpochSecond(time.getEpochSecond(), 0, ZoneOffset.UTC));
    text.append('.');
    appendPadded(text, time.getNano() / NANOS_PER_MICRO, 6);
    return text.append('Z').toString();
  }

  /** Parses a time with any offset and an optional fraction. Throws {@link InvalidValue} with Go's message. */
  public static Instant parse(String text) {
    return new TimeParser(text, TimeParser.SECONDS).parse();
  }

  /** Parses a time whose fraction must have six digits. */
  public static Instant parseMicros(String text) {
    return new TimeParser(text, TimeParser.MICROS).parse();
  }

  /** Returns the canonical form of a time; empty for Go's zero time. Throws {@link InvalidValue}. */
  public static String canonical(String text) {
    var time = parse(text);
    if (time.equals(ZERO)) {
      return "";
    }
    // The usual case: the text is already canonical.
    return text.length() == CANONICAL_CHARS && text.endsWith("Z") ? text : seconds(requireInRange(time));
  }

  /** Returns the canonical form of a MicroTime; empty for Go's zero time. */
  public static String canonicalMicros(String text) {
    var time = parseMicros(text);
    return time.equals(ZERO) ? "" : micros(requireInRange(time));
  }

  /** An offset can move a time into a year that RFC 3339 cannot express. */
  private static Instant requireInRange(Instant time) {
    return ofEpoch(time.getEpochSecond(), time.getNano());
  }

  /** Converts a protobuf Timestamp, whose year must be from 0 to 9999. */
  public static Instant ofEpoch(long seconds, int nanos) {
    try {
      var time = Instant.ofEpochSecond(seconds, nanos);
      var year = time.atOffset(ZoneOffset.UTC).getYear();
      if (year >= 0 && year <= 9999) {
        return time;
      }
    } catch (DateTimeException | ArithmeticException e) {
      // Reported below.
    }
    throw new InvalidValue("Time.MarshalJSON: year outside of range [0,9999]");
  }

  private static void appendSeconds(StringBuilder text, LocalDateTime time) {
    appendPadded(text, time.getYear(), 4);
    appendPadded(text.append('-'), time.getMonthValue(), 2);
    appendPadded(text.append('-'), time.getDayOfMonth(), 2);
    appendPadded(text.append('T'), time.getHour(), 2);
    appendPadded(text.append(':'), time.getMinute(), 2);
    appendPadded(text.append(':'), time.getSecond(), 2);
  }

  private static void appendPadded(StringBuilder text, int number, int digits) {
    var written = Integer.toString(number);
    text.repeat('0', digits - written.length()).append(written);
  }
}

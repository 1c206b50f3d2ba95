package dev.keelson.base;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;

/** Formats times like Go's {@code RFC3339Nano}. */
public final class GoTime {
  private static final long NANOS_PER_SECOND = 1_000_000_000L;
  private static final DateTimeFormatter TO_THE_SECOND =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss").withZone(ZoneOffset.UTC);

  private GoTime() {}

  /** Formats in UTC, without trailing zeros in the fraction. */
  public static String rfc3339(long nanosSince1970) {
    var second = TO_THE_SECOND.format(Instant.ofEpochSecond(Math.floorDiv(nanosSince1970, NANOS_PER_SECOND)));
    return second + GoDuration.fraction(Math.floorMod(nanosSince1970, NANOS_PER_SECOND), NANOS_PER_SECOND) + "Z";
  }
}

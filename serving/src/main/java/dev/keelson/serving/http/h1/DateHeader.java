package dev.keelson.serving.http.h1;

import dev.keelson.serving.http.Header;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** The Date header (RFC 9110, section 6.6.1), formatted once per second. Thread-safe. */
public final class DateHeader {
  private static final DateTimeFormatter FORMAT =
      DateTimeFormatter.ofPattern("EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.ROOT).withZone(ZoneOffset.UTC);

  private static final long MILLIS_PER_SECOND = 1_000;

  private record Cached(long second, Header header) {}

  private final InstantSource clock;
  private final AtomicReference<@Nullable Cached> newest = new AtomicReference<>();

  public DateHeader(InstantSource clock) {
    this.clock = clock;
  }

  Header now() {
    long second = clock.millis() / MILLIS_PER_SECOND;
    Cached seen = newest.get();
    if (seen == null || seen.second != second) {
      seen = format(second);
      newest.set(seen);
    }
    return seen.header;
  }

  private static Cached format(long second) {
    return new Cached(second, new Header("Date", FORMAT.format(Instant.ofEpochSecond(second))));
  }
}

package dev.keelson.agent.server.log;

import dev.keelson.agent.server.log.LogOptions.Source;
import dev.keelson.orchestrator.value.InvalidValue;
import dev.keelson.orchestrator.value.Times;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Converts log records to text: joins the parts of long lines, and stops at the requested limit. */
final class LogText {
  private static final int NANO_DIGITS = 9;

  private final LogOptions options;
  private final ByteArrayOutputStream text = new ByteArrayOutputStream();
  private long left;
  private boolean midLine;
  private boolean beforeSince;

  LogText(LogOptions options) {
    this.options = options;
    this.left = options.limitBytes().orElse(Long.MAX_VALUE);
    this.beforeSince = options.since().isPresent();
  }

  void add(LogRecord log) throws IOException {
    if (isOtherStream(log) || isBeforeSince(log)) {
      return;
    }
    if (options.timestamps() && !midLine) {
      text.writeBytes((padded(log.time()) + " ").getBytes(StandardCharsets.US_ASCII));
    }
    log.writeText(text);
    midLine = !log.endsLine();
    if (!midLine) {
      text.write('\n');
    }
  }

  private boolean isOtherStream(LogRecord log) {
    return options.source() != Source.ALL && log.isError() != (options.source() == Source.STDERR);
  }

  /** Records are ordered by time, so none is checked after the first that is new enough. */
  private boolean isBeforeSince(LogRecord log) {
    if (beforeSince) {
      try {
        beforeSince = Times.parse(log.time()).isBefore(options.since().orElseThrow());
      } catch (InvalidValue unreadable) {
        return true;
      }
    }
    return beforeSince;
  }

  /** Restores the trailing zeros that runtimes omit, so that timestamps align and sort as text. */
  private static String padded(String time) {
    int point = time.indexOf('.');
    int zone = Math.max(Math.max(time.indexOf('Z'), time.indexOf('+')), time.lastIndexOf('-'));
    if (zone < "2006-01-02T15:04:05".length()) {
      return time;
    }
    var fraction = point < 0 ? "" : time.substring(point + 1, zone);
    return time.substring(0, point < 0 ? zone : point) + "." + fraction
        + "0".repeat(Math.max(0, NANO_DIGITS - fraction.length())) + time.substring(zone);
  }

  int size() {
    return text.size();
  }

  /** Returns the text collected since the last call, cut to the byte limit. */
  byte[] take() {
    var all = text.toByteArray();
    text.reset();
    if (all.length > left) {
      all = Arrays.copyOf(all, (int) left);
    }
    left -= all.length;
    return all;
  }

  boolean isFull() {
    return left == 0;
  }
}

package dev.keelson.agent.server.log;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * One line of a log file, without its line break. It shares the reader's buffer, so it must be used before the next
 * line is read.
 */
final class LogRecord {
  private static final byte FULL_LINE_TAG = 'F';

  private final byte[] bytes;
  private final int begin;
  private final int source;
  private final int tags;
  private final int text;
  private final int end;

  private LogRecord(byte[] bytes, int begin, int source, int tags, int text, int end) {
    this.bytes = bytes;
    this.begin = begin;
    this.source = source;
    this.tags = tags;
    this.text = text;
    this.end = end;
  }

  /** Empty if the line has another format, which must not affect the other lines. */
  static Optional<LogRecord> of(byte[] bytes, int begin, int end) {
    int source = afterSpace(bytes, begin, end);
    int tags = afterSpace(bytes, source, end);
    int text = afterSpace(bytes, tags, end);
    return text > end ? Optional.empty() : Optional.of(new LogRecord(bytes, begin, source, tags, text, end));
  }

  /** Returns the position after the next space; beyond the end if there is none. */
  private static int afterSpace(byte[] bytes, int from, int end) {
    int at = from;
    while (at < end && bytes[at] != ' ') {
      at++;
    }
    return at < end ? at + 1 : end + 1;
  }

  /** Returns the timestamp as the runtime wrote it. */
  String time() {
    return new String(bytes, begin, source - 1 - begin, StandardCharsets.US_ASCII);
  }

  boolean isError() {
    return new String(bytes, source, tags - 1 - source, StandardCharsets.US_ASCII).equals("stderr");
  }

  /** Whether this record ends a line of the container; long lines are written in parts. */
  boolean endsLine() {
    return bytes[tags] == FULL_LINE_TAG;
  }

  void writeText(OutputStream to) throws IOException {
    to.write(bytes, text, end - text);
  }
}

package dev.keelson.agent.server.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/**
 * Finds the last lines of a log without reading what is before them. A line of a container may be several lines of the
 * file.
 */
final class LastLines {
  private static final int WINDOW_BYTES = 64 << 10;

  /** Enough for the timestamp, stream and tags of a line. */
  private static final int HEAD_BYTES = 64;

  private final FileChannel channel;
  private final ByteBuffer window = ByteBuffer.allocate(WINDOW_BYTES);
  private long windowBegin;

  LastLines(FileChannel channel) {
    this.channel = channel;
    this.window.limit(0);
  }

  /** Returns the position of the first of the last {@code lines} lines before {@code end}. */
  long startOfLast(long lines, long end) throws IOException {
    long begin = end;
    long previous = lineStart(begin);
    long found = 0;
    while (found < lines && begin > 0) {
      begin = previous;
      previous = lineStart(begin);
      if (begin == 0 || isFullLine(previous)) {
        found++;
      }
    }
    return begin;
  }

  /** Returns the start of the file's line that ends at {@code end}. */
  private long lineStart(long end) throws IOException {
    long at = end - 1; // the line's own newline
    while (at > 0 && byteAt(at - 1) != '\n') {
      at--;
    }
    return Math.max(at, 0);
  }

  private byte byteAt(long position) throws IOException {
    if (position < windowBegin || position >= windowBegin + window.limit()) {
      windowBegin = Math.max(0, position + 1 - WINDOW_BYTES);
      read(window, windowBegin);
    }
    return window.get((int) (position - windowBegin));
  }

  private boolean isFullLine(long begin) throws IOException {
    var head = ByteBuffer.allocate(HEAD_BYTES);
    read(head, begin);
    int end = 0;
    while (end < head.limit() && head.get(end) != '\n') {
      end++;
    }
    return LogRecord.of(head.array(), 0, end).map(LogRecord::endsLine).orElse(true);
  }

  private void read(ByteBuffer into, long position) throws IOException {
    into.clear();
    long at = position;
    for (int read = channel.read(into, at); read > 0; read = channel.read(into, at)) {
      at += read;
    }
    into.flip();
  }
}

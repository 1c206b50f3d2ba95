package dev.keelson.orchestrator.client;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;

/**
 * Takes lines from a stream, without copying or decoding them. There are hundreds of streams, most of which are silent:
 * a buffer is small until a line is long. Owned by one thread.
 */
final class Lines {
  private static final int BYTES_MIN = 1 << 10;

  /** More is given back when the line has been read. */
  private static final int BYTES_KEPT_MAX = 64 << 10;

  private final InputStream source;
  private byte[] buffer = new byte[BYTES_MIN];
  private int start;
  private int length;
  private int end;

  Lines(InputStream source) {
    this.source = source;
  }

  /** Goes to the next line; false at the end. */
  boolean next() throws IOException {
    start = Math.min(end, start + length + 1);
    int at = start;
    while (true) {
      for (; at < end; at++) {
        if (buffer[at] == '\n') {
          length = at - start;
          return true;
        }
      }
      at = reserve();
      int count = source.read(buffer, end, buffer.length - end);
      if (count < 0) {
        length = end - start;
        return length > 0;
      }
      end += count;
    }
  }

  /** Returns where the end of what is there is now. */
  private int reserve() {
    int rest = end - start;
    if (rest == 0 && buffer.length > BYTES_KEPT_MAX) {
      buffer = new byte[BYTES_MIN];
    } else if (rest == buffer.length) {
      buffer = Arrays.copyOf(buffer, 2 * buffer.length);
    } else {
      System.arraycopy(buffer, start, buffer, 0, rest);
    }
    start = 0;
    end = rest;
    return end;
  }

  /** Where the line is; only until the next one is asked for. */
  byte[] buffer() {
    return buffer;
  }

  int start() {
    return start;
  }

  int length() {
    return length;
  }
}

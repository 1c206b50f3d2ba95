package dev.keelson.orchestrator.client;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;

/**
 * Splits a stream into lines, without copying or decoding them. The buffer starts small, because there are hundreds of
 * watches and most are idle. Only the thread that reads the watch uses an instance.
 */
final class LineSplitter {
  private static final int BYTES_MIN = 1 << 10;

  /** A larger buffer is released after its line has been read. */
  private static final int BYTES_KEPT_MAX = 64 << 10;

  private final InputStream source;
  private byte[] buffer = new byte[BYTES_MIN];
  private int start;
  private int length;
  private int end;

  LineSplitter(InputStream source) {
    this.source = source;
  }

  /** Advances to the next line. Returns false at the end of the stream. */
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

  /** Makes room in the buffer, and returns the new end of the buffered bytes. */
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

  /** Returns the buffer with the current line, valid until the next call of {@link #next}. */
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

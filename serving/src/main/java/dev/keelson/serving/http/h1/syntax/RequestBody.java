package dev.keelson.serving.http.h1.syntax;

import java.util.Arrays;

/** Collects the body of a request, and decodes its chunks. Only the connection's event loop uses it. */
public final class RequestBody {
  /** The longest chunk-size line, including extensions, or trailer line. */
  private static final int LINE_BYTES_MAX = 4 << 10;

  private static final int TRAILER_LINES_MAX = 100;
  private static final int SIZE_DIGITS_MAX = 15;
  private static final int INITIAL_BYTES = 8 << 10;
  private static final byte[] NOTHING = {};

  private enum Next {
    DATA,
    CHUNK_SIZE,
    CHUNK_END,
    TRAILER,
    NOTHING
  }

  private final int bytesMax;
  private final boolean chunked;
  private byte[] bytes = NOTHING;
  private int size;
  private Next next;
  /** The remaining bytes of the body or of the current chunk. */
  private long left;
  private int trailerLines;

  private RequestBody(int bytesMax, boolean chunked, long left) {
    this.bytesMax = bytesMax;
    this.chunked = chunked;
    this.left = left;
    this.next = chunked ? Next.CHUNK_SIZE : left == 0 ? Next.NOTHING : Next.DATA;
  }

  static RequestBody withLength(long length, int bytesMax) {
    return new RequestBody(bytesMax, false, length);
  }

  static RequestBody chunked(int bytesMax) {
    return new RequestBody(bytesMax, true, 0);
  }

  /** Whether the received and announced bytes exceed the limit. */
  public boolean isTooLong() {
    return left > bytesMax - size;
  }

  /** Returns the number of bytes received and announced so far. */
  public long expectedBytes() {
    return size + left;
  }

  /** Returns the size of the buffer. */
  public int heldBytes() {
    return bytes.length;
  }

  public boolean isComplete() {
    return next == Next.NOTHING;
  }

  /** Consumes the available bytes of the body. Check {@link #isTooLong} and {@link #isComplete} afterwards. */
  public void take(InputBuffer inbox) throws BadRequest {
    boolean progressed = true;
    while (progressed && !isTooLong()) {
      progressed = switch (next) {
        case DATA -> data(inbox);
        case CHUNK_SIZE, CHUNK_END, TRAILER -> line(inbox);
        case NOTHING -> false;
      };
    }
  }

  /** Returns the body, which must be complete. */
  public byte[] bytes() {
    return size == bytes.length ? bytes : Arrays.copyOf(bytes, size);
  }

  private boolean data(InputBuffer inbox) {
    int most = (int) Math.min(left, inbox.size());
    if (size + most > bytes.length) {
      bytes = Arrays.copyOf(bytes, newCapacity(most));
    }
    size += inbox.moveTo(bytes, size, most);
    left -= most;
    if (left == 0) {
      next = chunked ? Next.CHUNK_END : Next.NOTHING;
    }
    return left == 0 && chunked;
  }

  /** Returns the new capacity. It grows with the received bytes, because the announced length may be a lie. */
  private int newCapacity(int more) {
    int doubled = Math.max(size + more, Math.max(INITIAL_BYTES, 2 * bytes.length));
    return (int) Math.min(doubled, chunked ? Math.max(bytesMax, size + more) : size + left);
  }

  private boolean line(InputBuffer inbox) throws BadRequest {
    String line = inbox.line(LINE_BYTES_MAX);
    if (line == null) {
      return false;
    }
    switch (next) {
      case CHUNK_SIZE -> {
        left = chunkSize(line);
        next = left == 0 ? Next.TRAILER : Next.DATA;
      }
      case CHUNK_END -> {
        if (!line.isEmpty()) {
          throw BadRequest.malformed();
        }
        next = Next.CHUNK_SIZE;
      }
      default -> {
        if (++trailerLines > TRAILER_LINES_MAX) {
          throw BadRequest.headTooLong();
        }
        next = line.isEmpty() ? Next.NOTHING : Next.TRAILER;
      }
    }
    return true;
  }

  /** Parses a chunk size, and ignores the extensions after a semicolon. */
  private static long chunkSize(String line) throws BadRequest {
    int semicolon = line.indexOf(';');
    var digits = (semicolon < 0 ? line : line.substring(0, semicolon)).stripTrailing();
    if (digits.isEmpty() || digits.length() > SIZE_DIGITS_MAX) {
      throw BadRequest.malformed();
    }
    long size = 0;
    for (int at = 0; at < digits.length(); at++) {
      int digit = Character.digit(digits.charAt(at), 16);
      if (digit < 0) {
        throw BadRequest.malformed();
      }
      size = size << 4 | digit;
    }
    return size;
  }
}

package dev.keelson.serving.http.h1.syntax;

import java.util.Arrays;

/** The body of a request while it arrives. */
public final class RequestBody {
  /** A chunk's size with what clients may add to it, or a line of the trailer. */
  private static final int LINE_BYTES_MAX = 4 << 10;

  private static final int TRAILER_LINES_MAX = 100;
  private static final int SIZE_DIGITS_MAX = 15;
  private static final int FIRST_BYTES = 8 << 10;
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
  /** Of the data that comes next. */
  private long left;
  private int trailerLines;

  private RequestBody(int bytesMax, boolean chunked, long left) {
    this.bytesMax = bytesMax;
    this.chunked = chunked;
    this.left = left;
    this.next = chunked ? Next.CHUNK_SIZE : left == 0 ? Next.NOTHING : Next.DATA;
  }

  static RequestBody counted(long length, int bytesMax) {
    return new RequestBody(bytesMax, false, length);
  }

  static RequestBody chunked(int bytesMax) {
    return new RequestBody(bytesMax, true, 0);
  }

  /** Whether there is more of it than a body may have, as far as is known. */
  public boolean isTooLong() {
    return left > bytesMax - size;
  }

  /** As far as is known, and as far as it may be. */
  public long expectedBytes() {
    return size + left;
  }

  /** The memory that it has. */
  public int heldBytes() {
    return bytes.length;
  }

  public boolean isComplete() {
    return next == Next.NOTHING;
  }

  /** Takes what has come of it; to be asked then whether it is too long, and whether it is complete. */
  public void take(Inbox inbox) throws BadRequest {
    boolean goesOn = true;
    while (goesOn && !isTooLong()) {
      goesOn = switch (next) {
        case DATA -> data(inbox);
        case CHUNK_SIZE, CHUNK_END, TRAILER -> line(inbox);
        case NOTHING -> false;
      };
    }
  }

  /** Only after it is complete. */
  public byte[] bytes() {
    return size == bytes.length ? bytes : Arrays.copyOf(bytes, size);
  }

  private boolean data(Inbox inbox) {
    int most = (int) Math.min(left, inbox.size());
    if (size + most > bytes.length) {
      bytes = Arrays.copyOf(bytes, ensureCapacity(most));
    }
    size += inbox.moveTo(bytes, size, most);
    left -= most;
    if (left == 0) {
      next = chunked ? Next.CHUNK_END : Next.NOTHING;
    }
    return left == 0 && chunked;
  }

  /** What is announced is not believed before it comes: memory grows with what is here, and never beyond the whole. */
  private int ensureCapacity(int more) {
    int doubled = Math.max(size + more, Math.max(FIRST_BYTES, 2 * bytes.length));
    return (int) Math.min(doubled, chunked ? Math.max(bytesMax, size + more) : size + left);
  }

  private boolean line(Inbox inbox) throws BadRequest {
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

  /** Extensions, behind a semicolon, mean nothing here. */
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

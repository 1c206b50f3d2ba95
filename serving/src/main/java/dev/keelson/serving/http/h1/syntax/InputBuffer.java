package dev.keelson.serving.http.h1.syntax;

import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/**
 * Buffers received bytes until they are consumed. Consumed bytes are never overwritten, so a head can be parsed in
 * place. An empty inbox uses no memory. Only the connection's event loop uses it.
 */
public final class InputBuffer {
  private static final byte[] NOTHING = {};

  private final int headBytesMax;
  private byte[] bytes = NOTHING;
  private int from;
  private int to;
  /** The offset up to which the end of a head has been searched for. */
  private int searched;

  public InputBuffer(int headBytesMax) {
    this.headBytesMax = headBytesMax;
  }

  public boolean isEmpty() {
    return from == to;
  }

  /** Copies what is readable. */
  public void add(ByteBuf chunk) {
    int more = chunk.readableBytes();
    if (more > bytes.length - to) {
      reserve(more);
    }
    chunk.readBytes(bytes, to, more);
    to += more;
  }

  /** Doubles the size at least, so that data that arrives byte by byte is not copied each time. */
  private void reserve(int more) {
    int left = to - from;
    var larger = new byte[left == 0 ? more : Math.max(2 * left, left + more)];
    System.arraycopy(bytes, from, larger, 0, left);
    bytes = larger;
    searched = Math.max(0, searched - from);
    from = 0;
    to = left;
  }

  /** Parses the next request's head, skipping empty lines before it. Returns null if it is incomplete. */
  public @Nullable RequestHead head() throws BadRequest {
    while (from < to && (bytes[from] == '\r' || bytes[from] == '\n')) {
      take(1);
    }
    int end = endOfHead();
    if (end < 0 ? to - from > headBytesMax : end - from > headBytesMax) {
      throw BadRequest.headTooLong();
    }
    if (end < 0) {
      return null;
    }
    var head = new HeadReader(bytes, from, end).read();
    take(end - from);
    return head;
  }

  /** Returns the offset after the first empty line, or -1. */
  private int endOfHead() {
    for (int at = Math.max(from, searched); at < to; at++) {
      if (bytes[at] == '\n' && endsEmptyLine(at)) {
        return at + 1;
      }
    }
    searched = to;
    return -1;
  }

  private boolean endsEmptyLine(int at) {
    int before = at > from && bytes[at - 1] == '\r' ? at - 2 : at - 1;
    return before >= from && bytes[before] == '\n';
  }

  /** Consumes a line and returns it without its terminator, or returns null if it is incomplete. */
  @Nullable String line(int bytesMax) throws BadRequest {
    for (int at = from; at < to; at++) {
      if (bytes[at] == '\n') {
        int end = at > from && bytes[at - 1] == '\r' ? at - 1 : at;
        var line = Latin1.text(bytes, from, end);
        take(at + 1 - from);
        return line;
      }
    }
    if (to - from > bytesMax) {
      throw BadRequest.malformed();
    }
    return null;
  }

  /** Moves the available bytes, at most {@code maxBytes}, and returns their number. */
  int moveTo(byte[] target, int offset, int maxBytes) {
    int moved = Math.min(maxBytes, to - from);
    System.arraycopy(bytes, from, target, offset, moved);
    take(moved);
    return moved;
  }

  public int size() {
    return to - from;
  }

  /** All remaining bytes, for the next protocol of the connection. */
  public byte[] rest() {
    var rest = new byte[to - from];
    moveTo(rest, 0, rest.length);
    return rest;
  }

  private void take(int count) {
    from += count;
    if (from == to) {
      bytes = NOTHING;
      from = 0;
      to = 0;
      searched = 0;
    }
  }
}

package dev.keelson.serving.http.client;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/** Decodes a chunked body (RFC 9112, 7.1); trailers are ignored. */
final class ChunkedInput extends FilterInputStream {
  private static final int RADIX = 16;

  private long left;
  private boolean begun;
  private boolean finished;

  ChunkedInput(InputStream in) {
    super(in);
  }

  @Override
  public int read() throws IOException {
    var one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public int read(byte[] into, int offset, int length) throws IOException {
    if (left == 0 && !nextChunk()) {
      return -1;
    }
    int taken = super.read(into, offset, (int) Math.min(length, left));
    if (taken < 0) {
      throw new IOException("unexpected EOF");
    }
    left -= taken;
    return taken;
  }

  private boolean nextChunk() throws IOException {
    if (finished) {
      return false;
    }
    if (begun) {
      ResponseReader.line(in);
    }
    begun = true;
    var size = ResponseReader.line(in).replaceFirst(";.*", "").strip();
    if (!size.matches("[0-9a-fA-F]{1,15}")) {
      throw new IOException("malformed chunked encoding");
    }
    left = Long.parseLong(size, RADIX);
    finished = left == 0;
    return !finished;
  }
}

package dev.keelson.serving.http.client;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/** Reads a body with a Content-Length, and fails if it is truncated. */
final class LimitedInput extends FilterInputStream {
  private long left;

  LimitedInput(InputStream in, long length) {
    super(in);
    this.left = length;
  }

  @Override
  public int read() throws IOException {
    var one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public int read(byte[] into, int offset, int length) throws IOException {
    if (left == 0) {
      return -1;
    }
    int taken = super.read(into, offset, (int) Math.min(length, left));
    if (taken < 0) {
      throw new IOException("unexpected EOF");
    }
    left -= taken;
    return taken;
  }
}

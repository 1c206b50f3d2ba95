package dev.keelson.localcluster.images;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.Consumer;

/** Reports how much of a large input has been read: in about ten lines if its size is known. */
final class ProgressInputStream extends FilterInputStream {
  static final long STEP_MIN = 64L << 20;
  private static final long STEP_OF_UNKNOWN_SIZE = 256L << 20;

  private final String source;
  private final long size;
  private final long step;
  private final Consumer<String> lines;
  private long count;

  /** The size is 0 if it is not known. */
  ProgressInputStream(InputStream in, String source, long size, Consumer<String> lines) {
    super(in);
    this.source = source;
    this.size = size;
    this.step = size > 0 ? Math.max(STEP_MIN, size / 10) : STEP_OF_UNKNOWN_SIZE;
    this.lines = lines;
  }

  @Override
  public int read(byte[] buffer, int offset, int length) throws IOException {
    var read = in.read(buffer, offset, length);
    var steps = count / step;
    count += Math.max(read, 0);
    if (count / step > steps) {
      lines.accept("reading " + source + ": " + (count >> 20) + (size > 0 ? " of " + (size >> 20) : "") + " MiB");
    }
    return read;
  }

  /** Returns 0, because a file stream would query its position, which fails for a pipe. */
  @Override
  public int available() {
    return 0;
  }
}

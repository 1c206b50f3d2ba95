package dev.keelson.orchestrator.call;

import dev.keelson.serving.http.BlockingResponseStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.util.Arrays;

/** An output stream for a long response, which is sent in chunks. The request's thread writes it. */
final class ResponseOutput extends OutputStream {
  private final BlockingResponseStream stream;
  private byte[] chunk = new byte[Limits.CHUNK_BYTES];
  private int filled;
  private long sent;

  ResponseOutput(BlockingResponseStream stream) {
    this.stream = stream;
  }

  @Override
  public void write(int b) throws IOException {
    write(new byte[] {(byte) b}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int from, int length) throws IOException {
    int at = from;
    int end = from + length;
    while (at < end) {
      int part = Math.min(end - at, chunk.length - filled);
      System.arraycopy(bytes, at, chunk, filled, part);
      filled += part;
      at += part;
      if (filled == chunk.length) {
        send();
      }
    }
  }

  private void send() throws IOException {
    try {
      stream.write(filled == chunk.length ? chunk : Arrays.copyOf(chunk, filled));
      sent += filled;
      chunk = new byte[sent < Limits.LONG_BYTES_MIN ? Limits.CHUNK_BYTES : Limits.LONG_CHUNK_BYTES];
      filled = 0;
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the server is shutting down");
    }
  }

  @Override
  public void close() throws IOException {
    if (filled > 0) {
      send();
    }
    stream.end();
  }
}

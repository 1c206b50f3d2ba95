package dev.keelson.etcdctl.terminal;

import dev.keelson.base.Octets;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;

/**
 * A buffered output for bytes and text, written on {@link #flush()} or when the buffer is full. Text is always UTF-8,
 * as in Go, whatever the locale is. Each call is thread-safe.
 */
public final class Output {
  private static final int BUFFER_BYTES = 32 << 10;

  private final OutputStream sink;

  public Output(OutputStream sink) {
    this.sink = new BufferedOutputStream(sink, BUFFER_BYTES);
  }

  public void write(byte[] bytes) {
    try {
      sink.write(bytes);
    } catch (IOException failed) {
      throw failure(failed);
    }
  }

  public void print(String text) {
    write(Octets.of(text));
  }

  public void println(String text) {
    print(text + "\n");
  }

  public void flush() {
    try {
      sink.flush();
    } catch (IOException failed) {
      throw failure(failed);
    }
  }

  /** For a broken pipe, uses the exit code that a shell reports for SIGPIPE. */
  private static Failure failure(IOException cause) {
    return "Broken pipe".equals(cause.getMessage())
        ? Failure.silent(128 + 13) : Failure.error("failed to write the output: " + cause.getMessage());
  }
}

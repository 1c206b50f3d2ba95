package dev.keelson.fuzz;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;

/** The input is what a runtime sends, and what a client sends. Data that is read and written again reads the same. */
final class SpdyTarget implements FuzzTarget {
  private static final String STREAMS = "agent.server.stream.SpdyStreams";

  @SuppressWarnings("try") // the finder's close() does not wait
  @Override
  public void check(byte[] input) throws Exception {
    var once = copy(input);
    assertTrue(once.length <= input.length, "a truncated frame was completed");
    assertArrayEquals(once, copy(once));
    try (var finder = (AutoCloseable) Internals.create("serving.http.SpdyErrorStream")) {
      Internals.call(finder, "read", input, input.length);
    }
  }

  private static byte[] copy(byte[] input) throws Exception {
    var output = new ByteArrayOutputStream();
    var reader = Internals.create(STREAMS, new ByteArrayInputStream(input), OutputStream.nullOutputStream());
    var writer = Internals.create(STREAMS, InputStream.nullInputStream(), output);
    try {
      while (Internals.call(reader, "next") instanceof Optional<?> data && data.isPresent()) {
        var bytes = (byte[]) Internals.field(data.get(), "bytes");
        Internals.call(writer, "write", Internals.field(data.get(), "stream"), bytes, 0, bytes.length, false);
      }
    } catch (IOException _) {
      // The error for truncated frames.
    } finally {
      Internals.call(reader, "close");
      Internals.call(writer, "close");
    }
    return output.toByteArray();
  }

  /** How a client opens its streams. */
  @Override
  public List<byte[]> samples() throws Exception {
    var output = new ByteArrayOutputStream();
    var client = Internals.create(STREAMS, InputStream.nullInputStream(), output);
    Internals.call(client, "openStream", "stdin");
    Internals.call(client, "openStream", "error");
    Internals.call(client, "close");
    return List.of(output.toByteArray());
  }
}

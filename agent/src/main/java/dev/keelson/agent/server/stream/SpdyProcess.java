package dev.keelson.agent.server.stream;

import dev.keelson.serving.http.SpdyErrorStream;
import dev.keelson.serving.http.Tunnel;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Passes the SPDY connection of an exec or attach through, and makes sure that a lost connection does not look like
 * success.
 *
 * <p>Clients take an error stream that ends empty for exit code 0. So the stream gets a space as soon as it is open.
 * Before the status, which is JSON, a space means nothing. Alone it is a protocol error, wherever the connection was
 * cut: here, in the API server or in the network.
 */
final class SpdyProcess {
  private static final int HEAD_BYTES = 8;
  private static final int LENGTH_MASK = 0xff_ffff;
  private static final int SYN_REPLY = 0x8003_0002;

  private SpdyProcess() {}

  static void run(Tunnel client, RuntimeConnection runtime) throws InterruptedException {
    try (var finder = new SpdyErrorStream()) {
      Pipe.run(client, runtime, finder::read, () -> copyFrames(runtime.input(), client.output(), finder));
    }
  }

  private static void copyFrames(InputStream runtime, OutputStream client, SpdyErrorStream finder)
      throws IOException {
    boolean opened = false;
    boolean reported = false;
    for (var next = frame(runtime); next.isPresent(); next = frame(runtime)) {
      client.write(next.get());
      var frame = ByteBuffer.wrap(next.get());
      int length = frame.capacity() - HEAD_BYTES;
      reported |= length > 0 && finder.isErrorStream(frame.getInt(0));
      if (frame.getInt(0) == SYN_REPLY && length >= Integer.BYTES && finder.isErrorStream(frame.getInt(HEAD_BYTES))) {
        opened = true;
        client.write(data(finder.stream(), new byte[] {' '}));
      }
    }
    if (opened && !reported) {
      client.write(data(finder.stream(), ExitStatus.lost()));
    }
  }

  /** Returns the next complete frame; empty when the connection has ended, in whatever way. */
  private static Optional<byte[]> frame(InputStream runtime) {
    var in = new DataInputStream(runtime);
    try {
      long head = in.readLong();
      var frame = ByteBuffer.allocate(HEAD_BYTES + (int) (head & LENGTH_MASK)).putLong(head);
      in.readFully(frame.array(), HEAD_BYTES, frame.remaining());
      return Optional.of(frame.array());
    } catch (IOException ended) {
      return Optional.empty();
    }
  }

  private static byte[] data(int stream, byte[] content) {
    return ByteBuffer.allocate(HEAD_BYTES + content.length).putInt(stream).putInt(content.length).put(content).array();
  }
}

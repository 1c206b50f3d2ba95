package dev.keelson.agent.network.dns;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;

/** Reads and writes DNS messages on a TCP connection, each after its length in two bytes (RFC 1035 §4.2.2). */
final class Framing {
  private Framing() {}

  /** Returns the next message; empty at the end of the stream. */
  static Optional<byte[]> read(InputStream stream) throws IOException {
    int high = stream.read();
    int low = stream.read();
    if (high < 0 || low < 0) {
      return Optional.empty();
    }
    var message = stream.readNBytes(high << 8 | low);
    return message.length == (high << 8 | low) ? Optional.of(message) : Optional.empty();
  }

  static void write(OutputStream stream, byte[] message) throws IOException {
    var frame = new byte[message.length + 2];
    frame[0] = (byte) (message.length >> 8);
    frame[1] = (byte) message.length;
    System.arraycopy(message, 0, frame, 2, message.length);
    stream.write(frame);
  }
}

package dev.keelson.serving.http;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * The server's side of a WebSocket (RFC 6455) for threads that may block. One thread reads; several may write, because
 * each call writes whole frames at once. Event loops use {@link WebSocket} instead.
 */
public final class BlockingWebSocket implements AutoCloseable {
  /** Status codes of a close frame (RFC 6455, 7.4.1). */
  public static final int NORMAL = 1000;
  public static final int INTERNAL_ERROR = 1011;

  /** Clients send pieces of some 32 KiB. */
  private static final int MESSAGE_BYTES_MAX = 16 << 20;

  private static final int LAST_FRAME = 0x80;
  private static final int TEXT = 1;
  private static final int BINARY = 2;
  private static final int CLOSE = 8;
  private static final int PING = 9;
  private static final int PONG = 10;

  private static final int MASKED = 0x80;
  private static final int HEAD_BYTES_MAX = 2 + Long.BYTES;
  private static final int SHORT_MAX = 125;
  private static final int SHORT_FOLLOWS = 126;
  private static final int LONG_FOLLOWS = 127;

  private final Tunnel tunnel;
  private final DataInputStream input;

  private BlockingWebSocket(Tunnel tunnel) {
    this.tunnel = tunnel;
    this.input = new DataInputStream(tunnel.input());
  }

  public static boolean isRequested(HttpCall call) {
    return call.header("upgrade").filter("websocket"::equalsIgnoreCase).isPresent()
        && call.header(Handshake.KEY).isPresent();
  }

  /** Accepts the client's request; the response also has {@code headers}. */
  public static BlockingWebSocket accept(HttpCall call, List<Header> headers) {
    return new BlockingWebSocket(
        call.upgrade(Handshake.headers(call.header(Handshake.KEY).orElseThrow(), headers)));
  }

  /** The next message; empty when the client has sent a close frame. */
  public Optional<byte[]> next() throws IOException {
    var message = new ByteArrayOutputStream();
    while (true) {
      var frame = readFrameHead();
      if (frame.kind == CLOSE) {
        return Optional.empty();
      }
      var content = readPayload(frame, MESSAGE_BYTES_MAX - message.size());
      if (frame.kind == PING) {
        send(PONG, content, 0, content.length);
      } else if (frame.kind < CLOSE) {
        message.writeBytes(content);
        if (frame.last) {
          return Optional.of(message.toByteArray());
        }
      }
    }
  }

  /** Ignores messages, of whatever size, until the client sends a close frame, which is answered. */
  public void awaitClose() throws IOException {
    for (var frame = readFrameHead(); frame.kind != CLOSE; frame = readFrameHead()) {
      if (frame.kind == PING && frame.length <= SHORT_MAX) {
        var content = readPayload(frame, SHORT_MAX);
        send(PONG, content, 0, content.length);
      } else {
        input.skipNBytes(frame.length);
      }
    }
    send(CLOSE, new byte[0], 0, 0);
  }

  /** The head of a frame; {@code mask} is 0 for content that is not masked. */
  private record Frame(int kind, boolean last, long length, int mask) {}

  private Frame readFrameHead() throws IOException {
    int first = input.readUnsignedByte();
    int second = input.readUnsignedByte();
    long length = switch (second & ~MASKED) {
      case SHORT_FOLLOWS -> input.readUnsignedShort();
      case LONG_FOLLOWS -> input.readLong();
      default -> second & ~MASKED;
    };
    if (length < 0) {
      throw new IOException("WebSocket frame has a negative length");
    }
    int mask = (second & MASKED) == 0 ? 0 : input.readInt();
    return new Frame(first & 0xf, (first & LAST_FRAME) != 0, length, mask);
  }

  private byte[] readPayload(Frame frame, int bytesMax) throws IOException {
    if (frame.length > bytesMax) {
      throw new IOException("WebSocket message is larger than " + MESSAGE_BYTES_MAX + " bytes");
    }
    var content = input.readNBytes((int) frame.length);
    if (content.length < frame.length) {
      throw new EOFException("the client disconnected in the middle of a message");
    }
    for (int i = 0; i < content.length && frame.mask != 0; i++) {
      content[i] ^= (byte) (frame.mask >>> (Integer.SIZE - Byte.SIZE - i % Integer.BYTES * Byte.SIZE));
    }
    return content;
  }

  /** Sends a message for each text; returns when the socket has taken them. */
  public void writeTexts(List<byte[]> texts) throws IOException {
    var frames = new ByteArrayOutputStream();
    texts.forEach(text -> append(frames, TEXT, text, 0, text.length));
    frames.writeTo(tunnel.output());
  }

  /** Sends one binary message; returns when the socket has taken it. */
  public void write(byte[] bytes, int offset, int length) throws IOException {
    send(BINARY, bytes, offset, length);
  }

  /** Sends a pong that no ping asked for, as a sign of life (RFC 6455, 5.5.3). */
  public void pong() throws IOException {
    send(PONG, new byte[0], 0, 0);
  }

  private void send(int kind, byte[] bytes, int offset, int length) throws IOException {
    var frame = new ByteArrayOutputStream(HEAD_BYTES_MAX + length);
    append(frame, kind, bytes, offset, length);
    frame.writeTo(tunnel.output());
  }

  private static void append(ByteArrayOutputStream to, int kind, byte[] bytes, int offset, int length) {
    to.write(LAST_FRAME | kind);
    if (length <= SHORT_MAX) {
      to.write(length);
    } else if (length <= 0xffff) {
      to.write(SHORT_FOLLOWS);
      to.writeBytes(ByteBuffer.allocate(Short.BYTES).putShort((short) length).array());
    } else {
      to.write(LONG_FOLLOWS);
      to.writeBytes(ByteBuffer.allocate(Long.BYTES).putLong(length).array());
    }
    to.write(bytes, offset, length);
  }

  /** Sends a close frame with a status code, and closes the connection. */
  public void close(int code) {
    try (tunnel) {
      send(CLOSE, new byte[] {(byte) (code >> Byte.SIZE), (byte) code}, 0, Short.BYTES);
    } catch (IOException closed) {
      // The client has closed it already.
    }
  }

  /** Closes the connection without a close frame. */
  @Override
  public void close() {
    tunnel.close();
  }
}

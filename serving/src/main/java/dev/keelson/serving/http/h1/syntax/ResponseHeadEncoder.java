package dev.keelson.serving.http.h1.syntax;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Writes the head of a response, followed by its body if that is short. Only one event loop uses an instance. */
public final class ResponseHeadEncoder {
  /** Enough for the status line and headers of most of etcd's responses, which take about 400 bytes. */
  private static final int INITIAL_BYTES = 512;

  private static final int NUMBER_BYTES_MAX = 10;
  private static final byte[] LENGTH = ascii("Content-Length: ");
  private static final byte[] LINE_END = ascii("\r\n");
  private static final byte[] LAST_CHUNK = ascii("\r\n0\r\n\r\n");
  private static final byte[] OK = statusLine(200);

  private static final byte[] CLOSE = encodeLine("Connection", "close");
  private static final byte[] KEEP_ALIVE = encodeLine("Connection", "keep-alive");
  private static final byte[] CHUNKED = encodeLine("Transfer-Encoding", "chunked");

  private byte[] bytes = new byte[INITIAL_BYTES];
  private int size;

  public ResponseHeadEncoder(int status) {
    put(status == 200 ? OK : statusLine(status));
  }

  private static byte[] statusLine(int status) {
    return ascii("HTTP/1.1 " + HttpResponseStatus.valueOf(status) + "\r\n");
  }

  /** A header line as it is sent. Throws IllegalArgumentException if it would be invalid. */
  public static byte[] encodeLine(String name, String value) {
    var line = (name + ": " + value + "\r\n").getBytes(StandardCharsets.ISO_8859_1);
    int colon = name.length();
    if (!Latin1.isToken(line, 0, colon) || !Latin1.isValue(line, colon, line.length - LINE_END.length)) {
      throw new IllegalArgumentException("invalid header: " + name + ": " + value);
    }
    return line;
  }

  public static boolean isName(String text) {
    var name = text.getBytes(StandardCharsets.ISO_8859_1);
    return Latin1.isToken(name, 0, name.length);
  }

  /** Adds a line that {@link #encodeLine(String, String)} has encoded. */
  public ResponseHeadEncoder line(byte[] header) {
    put(header);
    return this;
  }

  public ResponseHeadEncoder closing() {
    return line(CLOSE);
  }

  /** Announces keep-alive to clients of HTTP/1.0, where it is not the default. */
  public ResponseHeadEncoder keepingAlive() {
    return line(KEEP_ALIVE);
  }

  public ResponseHeadEncoder chunked() {
    return line(CHUNKED);
  }

  public ResponseHeadEncoder length(int bodyBytes) {
    put(LENGTH);
    number(bodyBytes);
    put(LINE_END);
    return this;
  }

  /** Ends the head, and returns it in one buffer with the body. */
  public ByteBuf end(ByteBufAllocator memory, byte[] body) {
    put(LINE_END);
    return memory.ioBuffer(size + body.length).writeBytes(bytes, 0, size).writeBytes(body);
  }

  /** Like {@link #end}, with the body as one chunk. */
  public ByteBuf endChunked(ByteBufAllocator memory, byte[] body) {
    put(LINE_END);
    put(ascii(Integer.toHexString(body.length)));
    put(LINE_END);
    return memory.ioBuffer(size + body.length + LAST_CHUNK.length)
        .writeBytes(bytes, 0, size).writeBytes(body).writeBytes(LAST_CHUNK);
  }

  /** Appends a decimal number without allocating. */
  private void number(int number) {
    ensureCapacity(NUMBER_BYTES_MAX);
    int digits = 1;
    for (int rest = number / 10; rest > 0; rest /= 10) {
      digits++;
    }
    int rest = number;
    for (int at = size + digits - 1; at >= size; at--) {
      bytes[at] = (byte) ('0' + rest % 10);
      rest /= 10;
    }
    size += digits;
  }

  private void put(byte[] more) {
    ensureCapacity(more.length);
    System.arraycopy(more, 0, bytes, size, more.length);
    size += more.length;
  }

  private void ensureCapacity(int more) {
    if (size + more > bytes.length) {
      bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, size + more));
    }
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }
}

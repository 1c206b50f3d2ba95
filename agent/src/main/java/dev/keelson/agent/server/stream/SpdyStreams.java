package dev.keelson.agent.server.stream;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.zip.Deflater;

/**
 * A client for SPDY/3.1, with the parts that a runtime's streaming server needs: opening streams, and sending and
 * receiving data. These servers use no flow control, and the content of their headers does not matter. One thread
 * reads, several may write.
 *
 * @see <a href="https://www.chromium.org/spdy/spdy-protocol/spdy-protocol-draft3-1/">the draft</a>
 */
final class SpdyStreams {
  private static final int CONTROL = 0x8003;
  private static final int SYN_STREAM = 1;
  private static final int PING = 6;
  private static final int FLAG_FIN = 1;
  private static final int HEAD_BYTES = 8;
  private static final int LENGTH_MAX = 0xff_ffff;
  private static final int HEADERS_BYTES_MAX = 1 << 10;

  private final DataInputStream in;
  private final OutputStream out;
  private final ReentrantLock writing = new ReentrantLock();

  /** The protocol requires one deflater for all headers. The zlib header says that it uses no dictionary. */
  private final Deflater deflater = new Deflater();

  private int streams;

  /** The payload of a data frame. */
  static final class Data {
    final int stream;
    final byte[] bytes;

    Data(int stream, byte[] bytes) {
      this.stream = stream;
      this.bytes = bytes;
    }
  }

  SpdyStreams(InputStream in, OutputStream out) {
    this.in = new DataInputStream(in);
    this.out = out;
  }

  /** Begins a stream for {@code stdin}, {@code error} and the like; returns its number. */
  int openStream(String type) throws IOException {
    int stream = 2 * streams + 1; // a client's are odd
    streams++;
    var headers = headers("streamtype", type);
    int length = Integer.BYTES + Integer.BYTES + Short.BYTES + headers.length;
    write(ByteBuffer.allocate(HEAD_BYTES + length).putShort((short) CONTROL).putShort((short) SYN_STREAM)
        .putInt(length).putInt(stream).putInt(0).putShort((short) 0).put(headers).array());
    return stream;
  }

  private byte[] headers(String name, String value) {
    var plain = new ByteArrayOutputStream();
    plain.writeBytes(number(1));
    for (var text : new String[] {name, value}) {
      plain.writeBytes(number(text.length()));
      plain.writeBytes(text.getBytes(StandardCharsets.US_ASCII));
    }
    deflater.setInput(plain.toByteArray());
    var packed = new byte[HEADERS_BYTES_MAX];
    int length = deflater.deflate(packed, 0, packed.length, Deflater.SYNC_FLUSH);
    return Arrays.copyOf(packed, length);
  }

  private static byte[] number(int value) {
    return ByteBuffer.allocate(Integer.BYTES).putInt(value).array();
  }

  /** Sends a data frame, which ends the stream if {@code last} is set. */
  void write(int stream, byte[] bytes, int offset, int length, boolean last) throws IOException {
    if (length > LENGTH_MAX) {
      throw new IOException("a SPDY frame of " + length + " bytes exceeds the maximum of " + LENGTH_MAX);
    }
    write(ByteBuffer.allocate(HEAD_BYTES + length).putInt(stream).putInt(last ? FLAG_FIN << 24 | length : length)
        .put(bytes, offset, length).array());
  }

  private void write(byte[] frame) throws IOException {
    writing.lock();
    try {
      out.write(frame);
    } finally {
      writing.unlock();
    }
  }

  /** Returns the next data frame that is not empty, or empty when the server has hung up. */
  Optional<Data> next() throws IOException {
    while (true) {
      int first;
      try {
        first = in.readInt();
      } catch (EOFException closed) {
        return Optional.empty();
      }
      int length = in.readInt() & LENGTH_MAX;
      var bytes = in.readNBytes(length);
      if (bytes.length < length) {
        throw new EOFException("the connection to the container runtime ended in the middle of a frame");
      }
      if (first >= 0 && bytes.length > 0) {
        return Optional.of(new Data(first, bytes));
      }
      if (first == (CONTROL << Short.SIZE | PING)) {
        write(ByteBuffer.allocate(HEAD_BYTES + bytes.length).putInt(first).putInt(bytes.length).put(bytes).array());
      }
    }
  }

  void close() {
    deflater.end();
  }
}

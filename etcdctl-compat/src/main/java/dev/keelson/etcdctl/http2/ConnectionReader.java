package dev.keelson.etcdctl.http2;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Reads frames until the connection ends, and dispatches them. The thread "http2 reader" owns all fields. */
final class ConnectionReader {
  private static final int SETTINGS_INITIAL_WINDOW_SIZE = 4;
  private static final int SETTING_BYTES = 6;
  private static final int PING_BYTES = 8;

  private final FrameReader frames;
  private final SharedFrameWriter writer;
  private final StreamTable table;
  private final SendWindows windows;
  private final Pings pings;
  private final HeaderDecoder headers = new HeaderDecoder();
  /** Received bytes for which the flow control window of the connection has not been renewed yet. */
  private int consumedBytes;

  ConnectionReader(
      FrameReader frames, SharedFrameWriter writer, StreamTable table, SendWindows windows, Pings pings) {
    this.frames = frames;
    this.writer = writer;
    this.table = table;
    this.windows = windows;
    this.pings = pings;
  }

  /** Reads the server's first frame, its settings (RFC 9113 §3.4). Must be called before {@link #run}. */
  void readPreface() throws IOException {
    var first = frames.read();
    if (first.type() != Frame.SETTINGS || first.has(Frame.ACK)) {
      throw new IOException("the server does not speak HTTP/2");
    }
    accept(first);
  }

  void run(Connection connection) {
    try {
      while (true) {
        accept(frames.read());
      }
    } catch (Http2Exception broken) {
      sendGoAway(broken);
      connection.abort(String.valueOf(broken.getMessage()));
    } catch (EOFException end) {
      connection.abort("EOF");
    } catch (IOException lost) {
      connection.abort(String.valueOf(lost.getMessage()));
    }
  }

  private void sendGoAway(Http2Exception broken) {
    try {
      writer.goAway(broken.code());
    } catch (IOException gone) {
      // The write failed, but the connection is being closed anyway.
      return;
    }
  }

  private void accept(Frame frame) throws IOException {
    switch (frame.type()) {
      case Frame.DATA -> data(frame);
      case Frame.HEADERS -> headers(frame);
      case Frame.RST_STREAM -> reset(frame);
      case Frame.SETTINGS -> settings(frame);
      case Frame.PING -> ping(frame);
      case Frame.GOAWAY -> goAway(frame);
      case Frame.WINDOW_UPDATE -> windowUpdate(frame);
      case Frame.PUSH_PROMISE -> throw new Http2Exception(ErrorCode.PROTOCOL_ERROR,
          "received PUSH_PROMISE although server push is disabled");
      case Frame.CONTINUATION -> throw new Http2Exception(ErrorCode.PROTOCOL_ERROR,
          "received CONTINUATION without a preceding HEADERS frame");
      default -> {
        // RFC 9113 §4.1: frames of unknown types are ignored; so is PRIORITY.
      }
    }
  }

  private void data(Frame frame) throws IOException {
    requireKnown(frame);
    consumedBytes += frame.length();
    if (consumedBytes >= Http2Limits.RECEIVE_WINDOW_BYTES / 2) {
      writer.windowUpdate(0, consumedBytes);
      consumedBytes = 0;
    }
    var last = frame.has(Frame.END_STREAM);
    deliver(frame.stream(), new StreamEvent.Data(ByteBuffer.wrap(frame.content()), frame.length(), last), last);
  }

  private void headers(Frame first) throws IOException {
    requireKnown(first);
    var block = new ByteArrayOutputStream();
    block.writeBytes(first.content());
    var fragment = first;
    while (!fragment.has(Frame.END_HEADERS)) {
      fragment = frames.read();
      if (fragment.type() != Frame.CONTINUATION || fragment.stream() != first.stream()) {
        throw new Http2Exception(ErrorCode.PROTOCOL_ERROR, "a header block was interrupted");
      }
      block.writeBytes(fragment.rawPayload());
      if (block.size() > Http2Limits.HEADER_BYTES_MAX) {
        throw new Http2Exception(ErrorCode.ENHANCE_YOUR_CALM, "a header block exceeds the size limit");
      }
    }
    var last = first.has(Frame.END_STREAM);
    deliver(first.stream(), new StreamEvent.Fields(headers.decode(block.toByteArray()), last), last);
  }

  private void reset(Frame frame) throws IOException {
    requireKnown(frame);
    requireLength(frame, Integer.BYTES);
    deliver(frame.stream(), new StreamEvent.Reset(ErrorCode.of(frame.payload().getInt())), true);
  }

  /** Frames still in flight for a cancelled stream are dropped. */
  private void deliver(int stream, StreamEvent event, boolean last) throws IOException {
    var mailbox = table.mailbox(stream);
    if (mailbox == null) {
      return;
    }
    if (last) {
      table.close(stream); // first, so that a thread that receives the end does not find the stream open
    }
    if (!mailbox.put(event)) {
      throw new Http2Exception(ErrorCode.ENHANCE_YOUR_CALM, "too many frames are queued on a stream");
    }
  }

  private void settings(Frame frame) throws IOException {
    if (frame.has(Frame.ACK)) {
      return;
    }
    var payload = frame.payload();
    while (payload.remaining() >= SETTING_BYTES) {
      var name = payload.getShort();
      var value = payload.getInt();
      if (name == SETTINGS_INITIAL_WINDOW_SIZE) {
        windows.resize(Integer.toUnsignedLong(value));
      }
    }
    writer.write(Frame.SETTINGS, Frame.ACK, 0, new byte[0]);
  }

  private void ping(Frame frame) throws IOException {
    requireLength(frame, PING_BYTES);
    if (frame.has(Frame.ACK)) {
      pings.onAck();
      return;
    }
    writer.write(Frame.PING, Frame.ACK, 0, frame.rawPayload());
  }

  private void goAway(Frame frame) throws Http2Exception {
    if (frame.length() < 2 * Integer.BYTES) {
      throw new Http2Exception(ErrorCode.FRAME_SIZE_ERROR, "a GOAWAY frame is too short");
    }
    var payload = frame.payload();
    var last = payload.getInt() & Integer.MAX_VALUE;
    table.goAway(last, "the server sent GOAWAY: " + ErrorCode.of(payload.getInt()));
  }

  private void windowUpdate(Frame frame) throws Http2Exception {
    requireLength(frame, Integer.BYTES);
    var bytes = frame.payload().getInt() & Integer.MAX_VALUE;
    if (bytes == 0) {
      throw new Http2Exception(ErrorCode.PROTOCOL_ERROR, "received WINDOW_UPDATE with an increment of 0");
    }
    if (frame.stream() == 0) {
      windows.grantConnection(bytes);
    } else {
      windows.grantStream(frame.stream(), bytes);
    }
  }

  private void requireKnown(Frame frame) throws Http2Exception {
    if (!table.isKnown(frame.stream())) {
      throw new Http2Exception(ErrorCode.PROTOCOL_ERROR, "received an unexpected frame on stream " + frame.stream());
    }
  }

  private static void requireLength(Frame frame, int bytes) throws Http2Exception {
    if (frame.length() != bytes) {
      throw new Http2Exception(ErrorCode.FRAME_SIZE_ERROR, "a frame has " + frame.length() + " bytes, not " + bytes);
    }
  }
}

package dev.keelson.agent.server.stream;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.keelson.base.worker.Threads;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.spdy.DefaultSpdyDataFrame;
import io.netty.handler.codec.spdy.SpdyDataFrame;
import io.netty.handler.codec.spdy.SpdyFrameCodec;
import io.netty.handler.codec.spdy.SpdySynStreamFrame;
import io.netty.handler.codec.spdy.SpdyVersion;
import io.netty.util.ReferenceCountUtil;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * A runtime's streaming server on loopback, for one connection after the other. Its process, {@code /exec}, says in
 * capitals what it hears, and ends with its standard input; {@code /echo} sends bytes back; {@code /no} refuses;
 * {@code /cut} ends without a status.
 */
final class FakeRuntime implements AutoCloseable {
  static final String ENDED = "{\"status\":\"Failure\",\"reason\":\"NonZeroExitCode\"}";

  private final ServerSocket socket = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final BlockingQueue<String> heads = new LinkedBlockingQueue<>();

  FakeRuntime() throws IOException {
    Threads.start("runtime", this::accept);
  }

  URI place(String path) {
    return URI.create("http://127.0.0.1:" + socket.getLocalPort() + path);
  }

  /** Of the next request. */
  String head() throws InterruptedException {
    return heads.take();
  }

  private void accept() {
    try {
      while (true) {
        try (var connection = socket.accept()) {
          serve(connection);
        }
      }
    } catch (IOException closed) {
      heads.add(""); // the test is over, or finds out that it waits in vain
    }
  }

  private void serve(Socket connection) throws IOException {
    var in = connection.getInputStream();
    var out = connection.getOutputStream();
    var head = new StringBuilder();
    while (head.indexOf("\r\n\r\n") < 0) {
      head.append((char) in.read());
    }
    heads.add(head.toString());
    if (head.indexOf(" /no ") > 0) {
      out.write("HTTP/1.1 403 Forbidden\r\nContent-Length: 6\r\nX-Accepted-Stream-Protocol-Versions: v4\r\n\r\nnot so"
          .getBytes(US_ASCII));
      return;
    }
    var protocol = head.indexOf(" /cut ") > 0 ? "X-Stream-Protocol-Version: v4.channel.k8s.io\r\n" : "";
    out.write(("HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: SPDY/3.1\r\n" + protocol + "\r\n")
        .getBytes(US_ASCII));
    if (head.indexOf(" /echo ") > 0) {
      in.transferTo(out);
    } else if (head.indexOf(" /cut ") > 0) {
      cut(in, out);
    } else {
      run(in, out);
    }
  }

  /** Accepts three streams, and ends in the middle of a frame of the first. */
  private static void cut(InputStream in, OutputStream out) throws IOException {
    var frames = new DataInputStream(in);
    for (int i = 0; i < 3; i++) {
      frames.skipNBytes(frames.readLong() & 0xff_ffff);
      out.write(ByteBuffer.allocate(12).putInt(0x8003_0002).putInt(4).putInt(2 * i + 1).array());
    }
    out.write(ByteBuffer.allocate(10).putInt(1).putInt(100).array());
  }

  /** Netty's codec is the judge of what was sent. */
  private static void run(InputStream in, OutputStream out) throws IOException {
    var codec = new EmbeddedChannel(new SpdyFrameCodec(SpdyVersion.SPDY_3_1));
    Map<String, Integer> streams = new HashMap<>();
    var piece = new byte[1_000];
    try {
      for (int read = in.read(piece); read >= 0; read = in.read(piece)) {
        codec.writeInbound(Unpooled.copiedBuffer(piece, 0, read));
        for (var frame = codec.readInbound(); frame != null; frame = codec.readInbound()) {
          if (frame instanceof SpdySynStreamFrame begun) {
            streams.put(String.valueOf(begun.headers().get("streamtype")), begun.streamId());
          } else if (frame instanceof SpdyDataFrame data && receive(codec, out, streams, data)) {
            return;
          }
        }
      }
    } finally {
      codec.finishAndReleaseAll();
    }
  }

  /** Whether that was all. */
  private static boolean receive(EmbeddedChannel codec, OutputStream out, Map<String, Integer> streams,
      SpdyDataFrame data)
      throws IOException {
    var text = data.content().toString(UTF_8);
    boolean last = data.isLast();
    ReferenceCountUtil.release(data);
    send(codec, out, streams.getOrDefault("stdout", 0), text.toUpperCase(Locale.ROOT));
    if (last) {
      send(codec, out, streams.getOrDefault("error", 0), ENDED);
    }
    return last;
  }

  private static void send(EmbeddedChannel codec, OutputStream out, int stream, String text) throws IOException {
    codec.writeOutbound(new DefaultSpdyDataFrame(stream, Unpooled.copiedBuffer(text, UTF_8)));
    for (ByteBuf frame = codec.readOutbound(); frame != null; frame = codec.readOutbound()) {
      frame.readBytes(out, frame.readableBytes());
      frame.release();
    }
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}

package dev.keelson.serving.http.h1;

import dev.keelson.serving.http.HttpLimits;
import dev.keelson.serving.http.Tunnel;
import dev.keelson.serving.http.connection.BrokenConnection;
import dev.keelson.serving.http.connection.Drain;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * An HTTP/1.1 connection after 101 Switching Protocols. It reads from the socket only on demand, so {@code arrived}
 * holds at most one read. The event loop fills that queue; one blocking thread reads and one writes.
 */
final class Http1Tunnel extends ChannelInboundHandlerAdapter implements Tunnel {
  private static final byte[] END = {};

  private final Channel channel;
  private final BlockingQueue<byte[]> arrived = new LinkedBlockingQueue<>();
  private final AtomicBoolean closed = new AtomicBoolean();

  Http1Tunnel(Channel channel) {
    this.channel = channel;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    var chunk = (ByteBuf) message;
    try {
      if (chunk.isReadable() && !closed.get()) {
        var bytes = new byte[chunk.readableBytes()];
        chunk.readBytes(bytes);
        arrived.add(bytes);
      }
    } finally {
      chunk.release();
    }
  }

  /** Ends the input stream. */
  void endInput() {
    arrived.add(END);
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    endInput();
    context.fireChannelInactive();
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) throws Exception {
    if (event instanceof Drain) {
      var _ = channel.close();
    }
    super.userEventTriggered(context, event);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    BrokenConnection.close(context, cause);
  }

  @Override
  public InputStream input() {
    return new Input();
  }

  @Override
  public OutputStream output() {
    return new Output();
  }

  /** Keeps the socket open until the client closes it, because a late ping would cause a reset and lose data. */
  @Override
  public void close() {
    if (closed.getAndSet(true)) {
      return;
    }
    endInput();
    try {
      channel.eventLoop().execute(this::linger);
    } catch (RejectedExecutionException _) {
      // The loop has stopped, and with it the connection.
    }
  }

  private void linger() {
    var context = channel.pipeline().context(this);
    if (context != null && channel.isActive()) {
      LingeringClose.closeAfterClient(context, HttpLimits.TUNNEL_LINGER_TIMEOUT);
    }
  }

  /** Only the reading thread uses it. */
  private final class Input extends InputStream {
    private byte[] chunk = END;
    private int next;
    private boolean finished;

    @Override
    public int read() throws IOException {
      var one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
      if (length == 0) {
        return 0; // a client that has received everything must not wait for more
      }
      if (next == chunk.length && !fill()) {
        return -1;
      }
      int taken = Math.min(length, chunk.length - next);
      System.arraycopy(chunk, next, into, offset, taken);
      next += taken;
      return taken;
    }

    private boolean fill() throws IOException {
      if (finished) {
        return false;
      }
      try {
        if (arrived.isEmpty()) { // With TLS, one read delivers several pieces.
          channel.read();
        }
        chunk = arrived.take();
        next = 0;
        finished = chunk.length == 0;
        return !finished;
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
        throw new IOException("interrupted", interrupted);
      }
    }
  }

  private final class Output extends OutputStream {
    @Override
    public void write(int one) throws IOException {
      write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] from, int offset, int length) throws IOException {
      if (closed.get()) {
        throw new IOException("the connection is closed");
      }
      var sent = channel.writeAndFlush(Unpooled.copiedBuffer(from, offset, length));
      try {
        sent.await();
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
        throw new IOException("interrupted", interrupted);
      }
      if (!sent.isSuccess()) {
        throw new IOException("the client has disconnected", sent.cause());
      }
    }
  }
}

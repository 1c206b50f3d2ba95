package dev.keelson.raft.wire;

import dev.keelson.store.model.Bytes;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.NoSuchElementException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Receives a streamed response on a connection of its own, only as fast as the parts are consumed. It is a network
 * handler on the loop and an iterator for the reading thread; the queue between them is shared.
 */
final class PartStream extends SimpleChannelInboundHandler<ByteBuf> implements Parts {
  private sealed interface Item {
    record Part(Bytes bytes) implements Item {}

    record End() implements Item {}

    record Failure(IOException cause) implements Item {}
  }

  private final Hello hello;
  private final Method method;
  private final byte[] request;
  private final Duration timeout;
  /** One read of the socket may bring a few more than {@link Limits#PARTS_WAITING_MAX}; then reading stops. */
  private final BlockingQueue<Item> items = new LinkedBlockingQueue<>();
  private @Nullable Channel channel; // set before the reader starts
  private @Nullable Item next; // only the reader uses it

  private PartStream(Hello hello, Method method, byte[] request, Duration timeout) {
    this.hello = hello;
    this.method = method;
    this.request = request;
    this.timeout = timeout;
  }

  /**
   * Connects and sends the request; failures are reported to the reader.
   *
   * @param timeout the time without a part after which the other side counts as gone
   */
  static PartStream open(
      Hello hello, Method method, byte[] request, PeerUrl address, Dialer dialer, Duration timeout) {
    PartStream stream = new PartStream(hello, method, request, timeout);
    ChannelFuture connecting = dialer.dial(address, () -> stream);
    stream.channel = connecting.channel();
    ChannelFuture _ = connecting.addListener((ChannelFutureListener) done -> {
      if (!done.isSuccess()) {
        stream.failed(done.cause());
      }
    });
    return stream;
  }

  private void failed(Throwable cause) {
    items.add(new Item.Failure(new IOException("no connection to member " + Long.toHexString(hello.to()), cause)));
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    ChannelFuture _ = context.write(Frame.encode(context.alloc(), Frame.Kind.HELLO, 0, Payload.of(hello.toBytes())));
    ChannelFuture _ = context.writeAndFlush(Frame.request(context.alloc(), 1, method, Payload.of(request)));
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, ByteBuf bytes) {
    Frame frame = Frame.decode(bytes);
    switch (frame.kind()) {
      case PART -> items.add(new Item.Part(frame.payload()));
      case ANSWER -> items.add(new Item.End());
      case REFUSAL -> items.add(new Item.Failure(new IOException(frame.text())));
      case HELLO, REQUEST -> throw new IllegalArgumentException("unexpected " + frame.kind() + " frame");
    }
    context.channel().config().setAutoRead(items.size() < Limits.PARTS_WAITING_MAX);
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    items.add(new Item.Failure(new IOException("the connection was lost")));
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    items.add(new Item.Failure(new IOException(cause)));
    ChannelFuture _ = context.close();
  }

  @Override
  public boolean hasNext() {
    return switch (peek()) {
      case Item.Part _ -> true;
      case Item.End _ -> {
        close();
        yield false;
      }
      case Item.Failure(IOException cause) -> {
        close();
        throw new UncheckedIOException(cause);
      }
    };
  }

  @Override
  public byte[] next() {
    if (hasNext() && peek() instanceof Item.Part(Bytes bytes)) {
      next = null;
      return bytes.array();
    }
    throw new NoSuchElementException();
  }

  private Item peek() {
    Item known = next;
    if (known == null) {
      known = take();
      next = known;
    }
    return known;
  }

  private Item take() {
    try {
      Item item = items.poll(timeout.toNanos(), TimeUnit.NANOSECONDS);
      if (item == null) {
        return new Item.Failure(new IOException("no data received for " + timeout));
      }
      Channel from = channel;
      if (from != null && items.isEmpty()) {
        // Must run on the loop, or it could race with the loop's check of the queue.
        from.eventLoop().execute(() -> from.config().setAutoRead(true));
      }
      return item;
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      return new Item.Failure(new InterruptedIOException("interrupted while waiting for the next part"));
    }
  }

  @Override
  public void close() {
    Channel from = channel;
    if (from != null) {
      ChannelFuture _ = from.close();
    }
  }
}

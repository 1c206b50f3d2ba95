package dev.keelson.serving.http.connection;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import java.util.function.LongSupplier;

/**
 * Counts the bytes that one connection still has to send, and when its client last read some. It is next to the socket
 * in the pipeline and notifies {@link SlowReaders} after each flush. Written by the event loop, read by any thread.
 */
public final class UnsentData extends ChannelOutboundHandlerAdapter {
  /** Smaller pieces are sent together, and tracking each of them would cost more than it is worth. */
  private static final int FOLLOWED_BYTES_MIN = 8 << 10;

  private final SlowReaders readers;
  private final Channel channel;
  private volatile LongSupplier before = () -> 0;
  private volatile long readNanos;
  /** Whether the last flush left something. */
  private boolean behind;

  public UnsentData(SlowReaders readers, Channel channel) {
    this.readers = readers;
    this.channel = channel;
    this.readNanos = now();
    channel.closeFuture().addListener(_ -> readers.left(this));
  }

  /** Sets a source for the bytes that wait before the socket's own queue. */
  public void precededBy(LongSupplier bytes) {
    before = bytes;
  }

  @Override
  public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
    boolean followed = !channel.isWritable()
        || (message instanceof ByteBuf bytes && bytes.readableBytes() >= FOLLOWED_BYTES_MIN);
    var _ = context.write(message, followed ? promise.unvoid().addListener(_ -> readNanos = now()) : promise);
  }

  @Override
  public void flush(ChannelHandlerContext context) {
    boolean keptUp = !behind;
    context.flush();
    behind = channel.isOpen() && waitingBytes() > 0; // nearly always the socket accepts everything
    if (keptUp || !behind) {
      readNanos = now(); // a client that had nothing to read is not slow, however long ago it last read
    }
    if (behind) {
      readers.update(this);
    }
  }

  /** Returns the bytes that have not been written to the socket yet. */
  long waitingBytes() {
    var queue = channel.unsafe().outboundBuffer();
    return (queue == null ? 0 : queue.totalPendingWriteBytes()) + before.getAsLong();
  }

  /** Returns when the socket last accepted data, or last had nothing to send. */
  long readNanos() {
    return readNanos;
  }

  public void hangUp() {
    ConnectionTracker.hangUp(channel);
  }

  private long now() {
    return channel.eventLoop().ticker().nanoTime();
  }
}

package dev.keelson.raft.wire;

import dev.keelson.store.loop.Loop;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollDomainSocketChannel;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerDomainSocketChannel;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Future;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * A loop that also serves network connections, so that a message is handled on the thread that has read it.
 *
 * <p>A task that throws ends the loop, as with other loops; a failing connection only ends itself.
 */
public final class NettyLoop implements Loop {
  /** A task takes microseconds; a member has two seconds to stop. */
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(1);

  private final EventLoopGroup group;
  private final EventExecutor thread;
  private final Class<? extends Channel> socket;
  private final Class<? extends ServerChannel> serverSocket;
  private final boolean epoll;
  private final ByteBufAllocator allocator = newAllocator();
  private final Consumer<Throwable> onFailure;
  private final AtomicBoolean closed = new AtomicBoolean();

  private NettyLoop(String name, boolean epoll, Consumer<Throwable> onFailure) {
    IoHandlerFactory io = epoll ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
    this.group = new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory(name, true), io);
    this.thread = group.next();
    this.socket = epoll ? EpollSocketChannel.class : NioSocketChannel.class;
    this.serverSocket = epoll ? EpollServerSocketChannel.class : NioServerSocketChannel.class;
    this.epoll = epoll;
    this.onFailure = onFailure;
  }

  /**
   * If a task throws, the loop ends, because its state can no longer be trusted, and the callback gets the exception.
   */
  public static NettyLoop start(String name, Consumer<Throwable> onFailure) {
    return new NettyLoop(name, Epoll.isAvailable(), onFailure);
  }

  @Override
  public void post(Runnable task) {
    if (!closed.get()) {
      thread.execute(() -> run(task));
    }
  }

  @Override
  public Timer after(Duration delay, Runnable task) {
    assertOwned();
    if (closed.get()) {
      return Timer.NONE;
    }
    Future<?> scheduled = thread.schedule(() -> run(task), delay.toNanos(), TimeUnit.NANOSECONDS);
    return () -> scheduled.cancel(false);
  }

  @Override
  public void assertOwned() {
    if (!thread.inEventLoop()) {
      throw new AssertionError("not on the replica's loop: " + Thread.currentThread());
    }
  }

  @Override
  public void close() {
    thread.execute(() -> closed.set(true));
    Future<?> ended = group.shutdownGracefully(0, STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    if (!thread.inEventLoop()) {
      ended.awaitUninterruptibly(STOP_TIMEOUT.toMillis());
    }
  }

  EventLoopGroup group() {
    return group;
  }

  Class<? extends Channel> socket() {
    return socket;
  }

  Class<? extends ServerChannel> serverSocket() {
    return serverSocket;
  }

  Class<? extends Channel> unixSocket() {
    return epoll ? EpollDomainSocketChannel.class : NioDomainSocketChannel.class;
  }

  Class<? extends ServerChannel> unixServerSocket() {
    return epoll ? EpollServerDomainSocketChannel.class : NioServerDomainSocketChannel.class;
  }

  SocketAddress unixAddress(String file) {
    return epoll ? new DomainSocketAddress(file) : UnixDomainSocketAddress.of(file);
  }

  /** Returns the allocator for frames. */
  ByteBufAllocator allocator() {
    return allocator;
  }

  /**
   * Creates an allocator with one arena, whose chunks hold a full entry. With a heap as small as a member's, Netty's
   * default allocator pools no buffer above 256 KB. Under load it allocated and zeroed new memory for every frame,
   * which caused repeated full garbage collections.
   */
  private static ByteBufAllocator newAllocator() {
    return new PooledByteBufAllocator(true, 0, 1, Limits.ARENA_PAGE_BYTES, Limits.ARENA_ORDER, 0, 0, false);
  }

  private void run(Runnable task) {
    if (closed.get()) {
      return;
    }
    try {
      task.run();
    } catch (RuntimeException | Error failure) {
      closed.set(true);
      onFailure.accept(failure);
    }
  }
}

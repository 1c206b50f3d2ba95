package dev.keelson.agent.grpc;

import dev.keelson.base.worker.Threads;
import io.grpc.CallOptions;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;

/** A gRPC channel to a Unix socket. It connects at the first call, and again after a lost connection. Thread-safe. */
public final class UnixChannel implements AutoCloseable {
  /** gRPC treats an idle timeout of 30 days or more as disabled. */
  private static final int IDLE_DAYS = 30;

  private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  private final ExecutorService callbacks = Threads.executor("grpc callback");
  private final ManagedChannel channel;

  public UnixChannel(Path socket, int responseBytesMax) {
    this.channel = NettyChannelBuilder.forAddress(UnixDomainSocketAddress.of(socket))
        .channelFactory(NioDomainSocketChannel::new)
        // gRPC sets this by default. Unix sockets do not support it, and Netty would warn on each connection.
        .withOption(ChannelOption.SO_KEEPALIVE, null)
        .eventLoopGroup(loop)
        .executor(callbacks)
        .overrideAuthority("localhost")
        .usePlaintext()
        .idleTimeout(IDLE_DAYS, TimeUnit.DAYS)
        .maxInboundMessageSize(responseBytesMax)
        .build();
  }

  /** Blocks, and throws gRPC's {@code StatusRuntimeException} if the call fails. */
  public <Q, A> A call(MethodDescriptor<Q, A> method, Q request, Duration timeout) {
    return ClientCalls.blockingUnaryCall(channel, method, withTimeout(timeout), request);
  }

  /** Like {@link #call}, but also waits for a server that does not listen yet. */
  public <Q, A> A callWhenConnected(MethodDescriptor<Q, A> method, Q request, Duration timeout) {
    return ClientCalls.blockingUnaryCall(channel, method, withTimeout(timeout).withWaitForReady(), request);
  }

  private static CallOptions withTimeout(Duration timeout) {
    return CallOptions.DEFAULT.withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Returns the responses of a call without a deadline. The iterator blocks, and throws like {@link #call}. */
  public <Q, A> Iterator<A> stream(MethodDescriptor<Q, A> method, Q request) {
    return ClientCalls.blockingServerStreamingCall(channel, method, CallOptions.DEFAULT, request);
  }

  /** Returns when the connection of the last call is closed. */
  public void awaitDisconnect() throws InterruptedException {
    var changed = new CountDownLatch(1);
    channel.notifyWhenStateChanged(ConnectivityState.READY, changed::countDown);
    changed.await();
  }

  @Override
  public void close() {
    channel.shutdownNow();
    callbacks.shutdown();
    // The event loop's thread exits by itself.
    var _ = loop.shutdownGracefully(0, 0, TimeUnit.SECONDS);
  }
}

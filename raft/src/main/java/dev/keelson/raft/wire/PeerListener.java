package dev.keelson.raft.wire;

import dev.keelson.raft.PeerHttpHandler;
import dev.keelson.raft.PeerTls;
import dev.keelson.raft.traffic.PeerTraffic;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts connections from other members. Handlers must be set before {@link #open}; they run on the replica's loop.
 * The other setters are thread-safe.
 */
public final class PeerListener {
  private static final Logger LOG = LoggerFactory.getLogger(PeerListener.class);

  /** The response for a removed member, which then stops. The text is etcd's. */
  static final String REMOVED = "the member has been permanently removed from the cluster";

  private static final long CLOSE_TIMEOUT_MILLIS = 1_000;
  private static final String GREETING = "greeting";
  private static final String REQUESTS = "requests";

  /** Handles a request with one response, on the loop and without blocking. A failed future sends a refusal. */
  @FunctionalInterface
  public interface Handler {
    CompletableFuture<Payload> handle(byte[] request);
  }

  /** Handles a request with a streamed response, which it must send from another thread. */
  @FunctionalInterface
  public interface PartsHandler {
    void send(byte[] request, PartSink to);
  }

  /** Decides which members may connect: all of them, except after a forced new cluster and in tests of partitions. */
  @FunctionalInterface
  public interface Admission {
    Admission ALL = (_, _) -> true;

    boolean admits(long from, long to);
  }

  private final NettyLoop loop;
  private final Hello expected;
  private final int payloadBytesMax;
  private final Admission admission;
  private final PeerTraffic traffic;
  private final Map<Method, Handler> handlers = new EnumMap<>(Method.class);
  private final Map<Method, PartsHandler> partsHandlers = new EnumMap<>(Method.class);
  private final AtomicReference<Set<Long>> removedIds = new AtomicReference<>(Set.of());
  private final AtomicReference<Set<Long>> superseded = new AtomicReference<>(Set.of());
  private final AtomicReference<PeerHttpHandler> httpHandler = new AtomicReference<>(PeerHttpHandler.NONE);
  private final AtomicReference<@Nullable PeerTls> tls = new AtomicReference<>();
  private final TlsMismatchLog tlsMismatchLog = new TlsMismatchLog();
  /** The last connection of each member that has sent a request, in the order of arrival. Owned by the loop. */
  private final Map<Long, Long> newest = new HashMap<>();
  private final Set<Long> disconnected = ConcurrentHashMap.newKeySet();
  private Runnable onDisconnect = () -> { };
  private long connectionCount;
  private final ChannelGroup channels = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);

  public PeerListener(
      NettyLoop loop, long clusterId, long selfId, int payloadBytesMax, Admission admission, PeerTraffic traffic) {
    this.loop = loop;
    this.expected = new Hello(clusterId, 0, selfId);
    this.payloadBytesMax = payloadBytesMax;
    this.admission = admission;
    this.traffic = traffic;
  }

  public void on(Method method, Handler handler) {
    handlers.put(method, handler);
  }

  public void onParts(Method method, PartsHandler handler) {
    partsHandlers.put(method, handler);
  }

  /** Sets what runs on the loop when {@link #hasDisconnected} becomes true for a member. */
  public void onDisconnect(Runnable action) {
    onDisconnect = action;
  }

  /** Whether the connection that carried that member's last request has closed. Thread-safe. */
  public boolean hasDisconnected(long memberId) {
    return disconnected.contains(memberId);
  }

  /** Sets the handler for HTTP requests, which come from clients that are not members. */
  public void setHttpHandler(PeerHttpHandler to) {
    httpHandler.set(to);
  }

  /** Sets the removed members, whose requests are refused with {@link #REMOVED}. */
  public void setRemoved(Set<Long> memberIds) {
    removedIds.set(Set.copyOf(memberIds));
  }

  /** Sets the member ids from before a restore. A peer that connects to one of them is refused as removed. */
  public void setSuperseded(Set<Long> memberIds) {
    superseded.set(Set.copyOf(memberIds));
  }

  /** From now on, accepts only connections with TLS. */
  public void requireTls(PeerTls by) {
    tls.set(by);
  }

  /** Listens on all addresses, or on none and throws. */
  public void open(List<? extends SocketAddress> addresses) throws IOException {
    List<ChannelFuture> listening = new ArrayList<>();
    for (SocketAddress address : addresses) {
      ChannelFuture bound = bind(address).awaitUninterruptibly();
      if (!bound.isSuccess()) {
        listening.forEach(other -> {
          ChannelFuture _ = other.channel().close();
        });
        String name =
            address instanceof InetSocketAddress tcp ? tcp.getHostString() + ":" + tcp.getPort() : address.toString();
        throw new IOException("cannot listen for peers on " + name + ": " + bound.cause().getMessage(), bound.cause());
      }
      channels.add(bound.channel());
      listening.add(bound);
    }
  }

  private ChannelFuture bind(SocketAddress address) {
    ServerBootstrap bootstrap = new ServerBootstrap()
        .group(loop.group())
        .childOption(ChannelOption.ALLOCATOR, loop.allocator())
        .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK,
            new WriteBufferWaterMark(Limits.UNSENT_BYTES_MAX / 2, Limits.UNSENT_BYTES_MAX))
        .childHandler(new ChannelInitializer<Channel>() {
          @Override
          protected void initChannel(Channel accepted) {
            channels.add(accepted);
            PeerTls engines = tls.get();
            if (engines != null) {
              accepted.pipeline().addLast(new SslHandler(engines.serverEngine()),
                  new TlsFailures(cause -> engines.inboundFailed(accepted.remoteAddress(), cause)));
            }
            accepted.pipeline()
                .addLast(new PeerHttpDecoder(httpHandler::get, tlsMismatchLog))
                .addLast(GREETING, Frame.decoder(Hello.BYTES))
                .addLast(new IncomingConnection());
          }
        });
    return address instanceof UnixDomainSocketAddress file
        ? bootstrap.channel(loop.unixServerSocket()).bind(loop.unixAddress(file.getPath().toString()))
        : bootstrap.channel(loop.serverSocket()).option(ChannelOption.SO_REUSEADDR, true)
            .childOption(ChannelOption.TCP_NODELAY, true).bind(address);
  }

  public void close() {
    if (!channels.close().awaitUninterruptibly(CLOSE_TIMEOUT_MILLIS)) {
      LOG.warn("timed out waiting for peer connections to close");
    }
  }

  /** One connection of another member. */
  private final class IncomingConnection extends SimpleChannelInboundHandler<ByteBuf> {
    private final long connectionNumber = ++connectionCount;
    private @Nullable Hello hello;
    private boolean lost;

    @Override
    protected void channelRead0(ChannelHandlerContext context, ByteBuf bytes) {
      if (!context.channel().isOpen()) {
        return; // it came in the same read as an invalid frame, after which nothing can be trusted
      }
      Frame frame = Frame.decode(bytes);
      Hello caller = hello;
      if (caller == null) {
        handleHello(context, frame);
      } else if (frame.kind() != Frame.Kind.REQUEST) {
        throw new IllegalArgumentException("a frame of kind " + frame.kind() + " where a request was expected");
      } else if (removedIds.get().contains(caller.from())) {
        refuse(context, caller, REMOVED);
      } else if (!admission.admits(caller.from(), caller.to())) {
        lost = true; // no response; TCP leaves no gaps, so nothing later is read from this connection either
      } else if (lost) {
        ChannelFuture _ = context.close();
      } else {
        traffic.received(caller.from(), frame.payload().size());
        serve(context, caller, frame);
      }
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
      Future<?> _ = context.executor().schedule(() -> {
        if (hello == null) {
          ChannelFuture _ = context.close();
        }
      }, Limits.HELLO_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
      PartSink sink = context.channel().attr(PartSink.OF_CHANNEL).get();
      if (sink != null) {
        sink.wake();
      }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
      channelWritabilityChanged(context);
      Hello caller = hello;
      if (caller != null && newest.getOrDefault(caller.from(), 0L) == connectionNumber) {
        disconnected.add(caller.from());
        onDisconnect.run();
      }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      LOG.debug("closing a peer connection: {}", cause.toString());
      tlsMismatchLog.connectionFailed(context, cause);
      ChannelFuture _ = context.close();
    }

    private void handleHello(ChannelHandlerContext context, Frame frame) {
      Hello received = Hello.of(frame.kind() == Frame.Kind.HELLO ? frame.payload().array() : new byte[0]);
      if (received.clusterId() != expected.clusterId() || received.to() != expected.to()) {
        String reason = "expected member %x of cluster %x, but reached member %x of cluster %x".formatted(
            received.to(), received.clusterId(), expected.to(), expected.clusterId());
        refuse(context, received, superseded.get().contains(received.to()) ? REMOVED : reason);
        return;
      }
      hello = received;
      context.pipeline().replace(GREETING, REQUESTS, Frame.decoder(payloadBytesMax));
    }

    private static void refuse(ChannelHandlerContext context, Hello caller, String reason) {
      LOG.warn("rejected a connection from member {} at {}: {}", Long.toHexString(caller.from()),
          context.channel().remoteAddress(), reason);
      ChannelFuture _ = context.writeAndFlush(Frame.refusal(context.alloc(), 0, reason))
          .addListener(ChannelFutureListener.CLOSE);
    }

    private void serve(ChannelHandlerContext context, Hello caller, Frame frame) {
      Method method = Method.of(frame.method());
      PartsHandler parts = partsHandlers.get(method);
      if (parts != null) {
        PartSink sink = new PartSink(context.channel(), frame.call());
        context.channel().attr(PartSink.OF_CHANNEL).set(sink);
        parts.send(frame.payload().array(), sink);
        return;
      }
      if (newest.merge(caller.from(), connectionNumber, Math::max) != connectionNumber) {
        // The peer has abandoned this connection and retried on another, so requests here are duplicates or stale.
        ChannelFuture _ = context.close();
        return;
      }
      if (!disconnected.isEmpty()) {
        disconnected.remove(caller.from());
      }
      Handler handler = handlers.get(method);
      if (handler == null) {
        ChannelFuture _ = context.writeAndFlush(
            Frame.refusal(context.alloc(), frame.call(), "no handler for " + method));
        return;
      }
      long call = frame.call(); // the frame itself would stay in memory until the answer
      CompletableFuture<Payload> _ = handler.handle(frame.payload().array())
          .whenComplete((response, refused) -> {
            if (call == Frame.ONE_WAY) {
              return;
            }
            if (response != null) {
              traffic.sent(caller.from(), response.size());
            }
            respond(context, call, response, refused);
          });
    }

    private static void respond(
        ChannelHandlerContext context, long call, @Nullable Payload response, @Nullable Throwable refused) {
      ChannelFuture _ = context.writeAndFlush(response == null
          ? Frame.refusal(context.alloc(), call, refused == null ? "no response" : String.valueOf(refused.getMessage()))
          : Frame.encode(context.alloc(), Frame.Kind.ANSWER, call, response));
    }
  }
}

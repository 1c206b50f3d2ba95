package dev.keelson.serving.http.server;

import dev.keelson.base.time.SystemTime;
import dev.keelson.serving.grpc.CallMetrics;
import dev.keelson.serving.grpc.CallSettings;
import dev.keelson.serving.grpc.GrpcRouter;
import dev.keelson.serving.http.ClientIdentity;
import dev.keelson.serving.http.HttpHandler;
import dev.keelson.serving.http.HttpLimits;
import dev.keelson.serving.http.connection.BrokenConnection;
import dev.keelson.serving.http.connection.ConnectionTracker;
import dev.keelson.serving.http.connection.Drain;
import dev.keelson.serving.http.connection.RequestReadTimer;
import dev.keelson.serving.http.connection.SlowReaders;
import dev.keelson.serving.http.connection.TrackedConnection;
import dev.keelson.serving.http.connection.UnsentData;
import dev.keelson.serving.http.h1.DateHeader;
import dev.keelson.serving.http.h1.Http1Connection;
import dev.keelson.serving.http.h1.Http1Writer;
import dev.keelson.serving.http.h2.OutboxBudget;
import dev.keelson.serving.http.h2.RequestBudget;
import dev.keelson.serving.http.h2.Session;
import dev.keelson.serving.http.h2.SessionBuilder;
import dev.keelson.serving.http.h2.SessionSettings;
import io.grpc.ServerServiceDefinition;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2Stream;
import java.util.List;
import java.util.concurrent.Executor;

/** Builds the handlers of a connection for each protocol. Shared by all connections; immutable. */
final class Pipelines {
  private final HttpHandler http;
  private final HttpServerLimits limits;
  private final SessionSettings session;
  private final GrpcRouter grpc;
  private final Http1Writer writer = new Http1Writer(new DateHeader(SystemTime.CLOCK));
  private final RequestBudget budget;
  private final ConnectionTracker connectionTracker;
  private final SlowReaders slow;

  Pipelines(
      List<ServerServiceDefinition> services,
      HttpHandler http,
      HttpServerLimits limits,
      CallMetrics metrics,
      Executor readers) {
    this.http = http;
    this.limits = limits;
    this.budget = new RequestBudget(limits.totals().unansweredBytesMax());
    this.connectionTracker = new ConnectionTracker(limits.totals().connectionsMax(), limits.totals().handshakesMax());
    this.slow = new SlowReaders(limits.totals().unreadBytesMax());
    this.session = new SessionSettings(
        limits.concurrentStreamsMax(),
        limits.pingIntervalMin(),
        limits.keepAliveInterval(),
        limits.keepAliveTimeout(),
        limits.requestArrivalMax(),
        budget,
        new OutboxBudget(limits.totals().outboxBytesMax()),
        slow::isUnderPressure);
    var calls = new CallSettings(limits.messageBytesMax(), limits.streamOutboxBytesMax(), metrics, readers);
    this.grpc = new GrpcRouter(services, calls);
  }

  ConnectionTracker connectionTracker() {
    return connectionTracker;
  }

  /** Installs the first handlers of a new connection. */
  void open(Channel channel, ListenAddress listenAddress) {
    var timer = new RequestReadTimer(limits.requestArrivalMax(), budget);
    channel.pipeline().addLast(new UnsentData(slow, channel), timer);
    listenAddress.tls().ifPresent(tls -> channel.pipeline()
        .addLast(new TlsDetector(tls, listenAddress.plain(), limits.requestArrivalMax())));
    channel.pipeline().addLast(new ProtocolDetector(this, timer));
    connectionTracker.register(channel, listenAddress.tls().isPresent());
  }

  void http1(ChannelPipeline pipeline, RequestReadTimer timer) {
    pipeline.channel().config().setRecvByteBufAllocator(
        new AdaptiveRecvByteBufAllocator(512, 1_024, HttpLimits.READ_BYTES_MAX));
    var trackedConnection = new TrackedConnection(connectionTracker, pipeline.channel());
    pipeline.addLast(new Http1Connection(
        http, limits.bodyBytesMax(), timer, ClientIdentity.of(pipeline.channel()), writer, budget, trackedConnection));
  }

  void http2(ChannelPipeline pipeline) {
    var trackedConnection = new TrackedConnection(connectionTracker, pipeline.channel());
    var router = new ContentRouter(grpc, http, limits.bodyBytesMax(), ClientIdentity.of(pipeline.channel()),
        trackedConnection);
    var begun = new SessionBuilder(session, router).build();
    pipeline.get(UnsentData.class).precededBy(begun::unsentBytes);
    begun.connection().addListener(new Streams(begun.connection(), trackedConnection));
    pipeline.addLast(begun, DrainHandler.INSTANCE);
  }

  /** Tracks whether an HTTP/2 connection is used. */
  private static final class Streams extends Http2ConnectionAdapter {
    private final Http2Connection connection;
    private final TrackedConnection trackedConnection;

    Streams(Http2Connection connection, TrackedConnection trackedConnection) {
      this.connection = connection;
      this.trackedConnection = trackedConnection;
    }

    @Override
    public void onStreamActive(Http2Stream stream) {
      trackedConnection.requestStarted();
    }

    @Override
    public void onStreamClosed(Http2Stream stream) {
      if (connection.numActiveStreams() == 0) {
        trackedConnection.becameIdle();
      }
    }
  }

  /** Passes a shutdown on to the session. */
  private static final class DrainHandler extends ChannelInboundHandlerAdapter {
    static final DrainHandler INSTANCE = new DrainHandler();

    @Override
    public boolean isSharable() {
      return true;
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) throws Exception {
      if (event instanceof Drain(var grace)) {
        context.pipeline().get(Session.class).drain(grace);
      }
      super.userEventTriggered(context, event);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      BrokenConnection.close(context, cause);
    }
  }
}

package dev.keelson.serving.grpc;

import dev.keelson.serving.http.HttpHandler;
import dev.keelson.serving.http.server.HttpServer;
import dev.keelson.serving.http.server.HttpServerLimits;
import dev.keelson.serving.http.server.ListenAddress;
import io.grpc.ManagedChannel;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** A server on a free port, with readers, and channels to it. Closes all of them. */
public final class GrpcTestServer implements AutoCloseable {
  public static final HttpHandler HELLO = call -> call.respond(
      200, "text/plain", (call.method() + " " + call.path()).getBytes(StandardCharsets.UTF_8));

  private final ExecutorService readers = Executors.newFixedThreadPool(2);
  private final HttpServer server;
  private final ManagedChannel channel;

  public GrpcTestServer(ServerServiceDefinition... services) throws IOException {
    this(HttpServerLimits.DEFAULT, CallMetrics.NONE, HELLO, services);
  }

  public GrpcTestServer(HttpServerLimits limits, CallMetrics metrics, HttpHandler http,
      ServerServiceDefinition... services)
      throws IOException {
    var anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    server = HttpServer.open(ListenAddress.plain(List.of(anyPort)), List.of(services), http, limits, metrics, readers);
    channel = NettyChannelBuilder.forAddress(address())
        .usePlaintext()
        .maxInboundMessageSize(Integer.MAX_VALUE)
        .build();
  }

  /** The usual limits but for these, on one loop. */
  public static HttpServerLimits limits(Duration requestArrivalMax, HttpServerLimits.Totals totals) {
    var usual = HttpServerLimits.DEFAULT;
    return new HttpServerLimits(1, usual.messageBytesMax(), usual.bodyBytesMax(), usual.concurrentStreamsMax(),
        usual.streamOutboxBytesMax(), usual.pingIntervalMin(), usual.keepAliveInterval(), usual.keepAliveTimeout(),
        requestArrivalMax, totals);
  }

  public InetSocketAddress address() {
    return server.addresses().getFirst();
  }

  public ManagedChannel channel() {
    return channel;
  }

  public HttpServer http() {
    return server;
  }

  @Override
  public void close() {
    channel.shutdownNow();
    server.close();
    readers.shutdownNow();
  }
}

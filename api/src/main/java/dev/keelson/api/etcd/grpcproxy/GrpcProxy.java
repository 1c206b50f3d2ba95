package dev.keelson.api.etcd.grpcproxy;

import com.google.protobuf.ByteString;
import dev.keelson.api.etcd.call.Readers;
import dev.keelson.api.etcd.call.Unary;
import dev.keelson.api.etcd.call.UnaryHandler;
import dev.keelson.api.etcd.client.MemberChannels;
import dev.keelson.api.etcd.client.ResponseBudget;
import dev.keelson.api.etcd.config.ConfigException;
import dev.keelson.api.etcd.config.RemoteSettings;
import dev.keelson.api.etcd.metrics.GrpcMetrics;
import dev.keelson.api.etcd.tls.ClientTls;
import dev.keelson.api.etcd.tls.PortTls;
import dev.keelson.api.proto.election.ElectionGrpc;
import dev.keelson.api.proto.etcd.AuthGrpc;
import dev.keelson.api.proto.etcd.ClusterGrpc;
import dev.keelson.api.proto.etcd.KVGrpc;
import dev.keelson.api.proto.etcd.LeaseGrpc;
import dev.keelson.api.proto.etcd.MaintenanceGrpc;
import dev.keelson.api.proto.etcd.WatchGrpc;
import dev.keelson.api.proto.health.HealthGrpc;
import dev.keelson.api.proto.lock.LockGrpc;
import dev.keelson.base.time.SystemTime;
import dev.keelson.serving.grpc.CallMetrics;
import dev.keelson.serving.http.server.HttpServer;
import dev.keelson.serving.http.server.HttpServerLimits;
import dev.keelson.serving.http.server.ListenAddress;
import dev.keelson.serving.lifecycle.Closer;
import dev.keelson.serving.metrics.Family;
import dev.keelson.serving.metrics.ProcessMetrics;
import dev.keelson.serving.metrics.Registry;
import dev.keelson.store.loop.ThreadLoop;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running proxy: its connections to the members, its services and its ports. One thread starts it, and any thread may
 * close it.
 */
public final class GrpcProxy implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(GrpcProxy.class);
  /** The wait for a connection, so the first calls avoid endpoints that are down. The proxy starts in any case. */
  private static final Duration CONNECT_WAIT = Duration.ofSeconds(2);
  /** A response is in memory several times while it is converted. */
  private static final int RESPONSE_HEAP_SHARE = 8;
  /** Responses arrive and leave in direct memory, so the server's limit for outgoing data also fits them. */
  private static final long RESPONSES_BYTES_MAX = HttpServerLimits.DEFAULT.totals().unreadBytesMax();
  private static final int WATCHERS_HEAP_SHARE = 4;
  private static final int HTTP_THREADS = 2;
  private static final int HTTP_QUEUE_MAX = 64;

  private final ProxyFlags flags;
  private final Closer parts = new Closer();
  private final SystemTime time = SystemTime.CLOCK;
  private final CompletableFuture<Throwable> fault = new CompletableFuture<>();
  private final List<InetSocketAddress> addresses = new ArrayList<>();

  private GrpcProxy(ProxyFlags flags) {
    this.flags = flags;
  }

  /** Starts with the arguments after {@code grpc-proxy}. */
  public static GrpcProxy start(List<String> arguments) throws ConfigException, IOException {
    return start(arguments, Runtime.getRuntime().maxMemory() / WATCHERS_HEAP_SHARE);
  }

  /** Starts with a given memory limit for watchers. */
  public static GrpcProxy start(List<String> arguments, long watcherBytesMax) throws ConfigException, IOException {
    var proxy = new GrpcProxy(ProxyFlags.parse(arguments));
    try {
      proxy.open(new WatcherBudget(watcherBytesMax));
      return proxy;
    } catch (ConfigException | IOException | RuntimeException failed) {
      proxy.close();
      throw failed;
    }
  }

  /** Returns the client address, with port 0 resolved. */
  public InetSocketAddress address() {
    return addresses.getFirst();
  }

  /** Blocks until the proxy cannot continue. */
  Throwable awaitFault() {
    return fault.join();
  }

  private void open(WatcherBudget watchers) throws ConfigException, IOException {
    RemoteSettings remote = flags.remote();
    var clientTls = new ClientTls(remote.security());
    if (!clientTls.commonName().isEmpty()) {
      throw new ConfigException("cert has non empty Common Name (" + clientTls.commonName() + "): " + flags.cert
          + "; members would give that user's permissions to all clients of the proxy, so use a certificate without");
    }
    int responseBytesMax = responseBytesMax();
    var channels = parts.add(MemberChannels.open(remote, responseBytesMax));
    long total = Math.max(RESPONSES_BYTES_MAX, responseBytesMax);
    var cache = new RangeCache(time);
    Channel limited = ClientInterceptors.intercept(channels, new ResponseBudget(total,
        "grpc-proxy: concurrent responses exceed " + total + " bytes; try again, use a limit or"
            + " RangeStream, or spread clients over more proxies"));
    Channel members = ClientInterceptors.intercept(flags.namespace.isEmpty() ? limited
        : ClientInterceptors.intercept(limited, new KeyPrefix(ByteString.copyFromUtf8(flags.namespace))), cache);
    var loop = parts.add(ThreadLoop.start("watch", time, fault::complete));
    var watches = new SharedWatches(members, loop, watchers);
    var registry = new ProxyRegistry(members, flags.resolverPrefix, flags.advertiseClientUrl, flags.resolverTtl);
    var services = services(members, cache, watches, registry);
    var calls = new GrpcMetrics(services, false);
    var metrics = new Registry(Stream.of(calls.families(), cache.families(), watches.families(),
        new ProcessMetrics().families()).<Family>flatMap(List::stream).toList());
    var threads = parts.add(new Readers("page", HTTP_THREADS, HTTP_QUEUE_MAX));
    var handler = new ProxyHttpHandler(members, channels::endpoints, clientTls.context(), metrics, threads);
    channels.awaitConnection(CONNECT_WAIT);
    addresses.addAll(
        parts.add(HttpServer.open(listenAddresses(), services, handler, limits(), calls, threads)).addresses());
    if (!flags.metricsAddr.isEmpty()) {
      parts.add(HttpServer.open(List.of(metricsAddress()), List.of(), handler, limits(), CallMetrics.NONE, threads));
    }
    if (flags.endpointsAutoSyncInterval.isPositive()) {
      new EndpointSync(channels, flags.endpointsAutoSyncInterval, loop).start();
    }
    if (!flags.resolverPrefix.isEmpty()) {
      var registering = registry.keepRegistered();
      parts.add((AutoCloseable) registering::cancel);
    }
  }

  private int responseBytesMax() {
    int fitting = (int) Math.min(Integer.MAX_VALUE, Runtime.getRuntime().maxMemory() / RESPONSE_HEAP_SHARE);
    if (flags.maxRecvBytes > fitting) {
      LOG.warn("responses are limited to {} bytes; raise KEELSON_HEAP to reach --max-recv-bytes", fitting);
    }
    return flags.maxRecvBytes == 0 ? fitting : Math.min(flags.maxRecvBytes, fitting);
  }

  /** Every method is relayed, except those that the proxy can answer itself. */
  private List<ServerServiceDefinition> services(
      Channel members, RangeCache cache, SharedWatches watches, ProxyRegistry registry) {
    var own = new ArrayList<ServerMethodDefinition<?, ?>>();
    own.add(watches.method());
    own.add(unary(KVGrpc.getRangeMethod(), headers -> request -> cache.range(Upstream.credentials(headers), request,
        () -> Upstream.call(members, KVGrpc.getRangeMethod(), headers, request))));
    if (!flags.advertiseClientUrl.isEmpty()) {
      own.add(unary(ClusterGrpc.getMemberListMethod(), headers -> _ -> registry.list(headers)));
    }
    return Stream.of(KVGrpc.getServiceDescriptor(), WatchGrpc.getServiceDescriptor(), LeaseGrpc.getServiceDescriptor(),
        ClusterGrpc.getServiceDescriptor(), MaintenanceGrpc.getServiceDescriptor(), AuthGrpc.getServiceDescriptor(),
        LockGrpc.getServiceDescriptor(), ElectionGrpc.getServiceDescriptor(), HealthGrpc.getServiceDescriptor())
        .map(service -> {
          var definition = ServerServiceDefinition.builder(service);
          service.getMethods().forEach(method -> definition.addMethod(
              own.stream().filter(served -> served.getMethodDescriptor().equals(method)).findFirst()
                  .orElseGet(() -> Relay.define(members, method))));
          return definition.build();
        }).toList();
  }

  private static <Q, A> ServerMethodDefinition<Q, A> unary(
      MethodDescriptor<Q, A> method, Function<Metadata, UnaryHandler<Q, A>> verb) {
    return ServerMethodDefinition.create(method,
        (call, headers) -> Unary.method(method, verb.apply(headers)).getServerCallHandler().startCall(call, headers));
  }

  private List<ListenAddress> listenAddresses() throws ConfigException, IOException {
    var address = socketAddress("listen-addr", flags.listenAddr);
    return List.of(flags.listenerTls().isGiven() ? secure(address) : ListenAddress.plain(address));
  }

  private ListenAddress metricsAddress() throws ConfigException, IOException {
    var address = socketAddress("metrics-addr", flags.metricsAddr.replaceFirst("^https?://", ""));
    if (!flags.metricsAddr.startsWith("https://")) {
      return ListenAddress.plain(address);
    }
    if (!flags.listenerTls().isGiven()) {
      throw new ConfigException("an https:// URL in --metrics-addr needs --cert-file or --auto-tls");
    }
    return secure(address);
  }

  private ListenAddress secure(InetSocketAddress address) throws ConfigException, IOException {
    return ListenAddress.secure(address, PortTls.open(flags.listenerTls(), Path.of(flags.dataDir, "fixtures", "proxy"),
        List.of(address.getHostString()), Instant.ofEpochSecond(0, time.unixNanos())));
  }

  private static InetSocketAddress socketAddress(String flag, String text) throws ConfigException {
    int colon = text.lastIndexOf(':');
    if (text.matches("[^/]*:\\d{1,5}") && Integer.parseInt(text.substring(colon + 1)) <= Character.MAX_VALUE) {
      int port = Integer.parseInt(text.substring(colon + 1));
      var address = colon == 0 ? new InetSocketAddress(port) : new InetSocketAddress(text.substring(0, colon), port);
      if (!address.isUnresolved()) {
        return address;
      }
    }
    throw new ConfigException("invalid address \"" + text + "\" in --" + flag + ": expected a known HOST and a PORT,"
        + " such as 127.0.0.1:23790");
  }

  private HttpServerLimits limits() {
    var defaults = HttpServerLimits.DEFAULT;
    return new HttpServerLimits(defaults.loops(), flags.maxSendBytes, defaults.bodyBytesMax(),
        flags.maxConcurrentStreams,
        defaults.streamOutboxBytesMax(), flags.grpcKeepaliveMinTime, flags.grpcKeepaliveInterval,
        flags.grpcKeepaliveTimeout, defaults.requestArrivalMax(), defaults.totals());
  }

  @Override
  public void close() {
    parts.close();
  }
}

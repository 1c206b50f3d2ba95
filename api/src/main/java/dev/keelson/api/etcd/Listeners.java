package dev.keelson.api.etcd;

import dev.keelson.api.etcd.call.Limits;
import dev.keelson.api.etcd.config.ClientSettings;
import dev.keelson.api.etcd.config.TcpAddress;
import dev.keelson.api.etcd.config.UnixSocket;
import dev.keelson.api.etcd.ops.OpsEndpoints;
import dev.keelson.api.etcd.page.BrowserRules;
import dev.keelson.api.etcd.tls.PortTls;
import dev.keelson.serving.grpc.CallMetrics;
import dev.keelson.serving.http.HttpHandler;
import dev.keelson.serving.http.server.HttpServer;
import dev.keelson.serving.http.server.HttpServerLimits;
import dev.keelson.serving.http.server.ListenAddress;
import dev.keelson.serving.lifecycle.Closer;
import io.grpc.ServerServiceDefinition;
import java.io.IOException;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/** Opens the ports for clients, and separate ones for metrics if configured. */
record Listeners(
    ClientSettings client, Optional<PortTls> tls, OpsEndpoints operations, Executor readers, Closer parts) {
  /** The time that running calls get to finish. The whole shutdown may take two seconds. */
  private static final Duration GRACE = Duration.ofMillis(400);

  HttpServer openClientPorts(List<ServerServiceDefinition> services, Map<String, HttpHandler> apis, BrowserRules web)
      throws IOException {
    return closeAtShutdown(HttpServer.open(
        listenAddresses(client.places(), client.sockets().clients()), services,
        operations.clientHandler(apis, web),
        limits(HttpServerLimits.DEFAULT.loops()), operations.calls(), readers));
  }

  /** Opens the metrics ports. One event loop is enough for scrapers and probes. */
  void openMetricsPorts() throws IOException {
    List<ListenAddress> listenAddresses = listenAddresses(client.metricsPlaces(), client.sockets().metrics());
    if (!listenAddresses.isEmpty()) {
      closeAtShutdown(HttpServer.open(listenAddresses, List.of(), operations.monitoringHandler(),
          limits(1), CallMetrics.NONE, readers));
    }
  }

  /** As with etcd, one address may have a URL with TLS and one without. */
  private List<ListenAddress> listenAddresses(List<TcpAddress> addresses, List<UnixSocket> sockets) {
    var listenAddresses = new LinkedHashMap<SocketAddress, ListenAddress>();
    Stream.concat(
        addresses.stream().map(tcp -> listenAddress(tcp.address(), tcp.secure())),
        sockets.stream().map(socket -> listenAddress(UnixDomainSocketAddress.of(socket.file()), socket.secure())))
        .forEach(one -> listenAddresses.merge(one.address(), one, ListenAddress::and));
    return List.copyOf(listenAddresses.values());
  }

  private ListenAddress listenAddress(SocketAddress address, boolean secure) {
    return secure ? ListenAddress.secure(address, tls.orElseThrow()) : ListenAddress.plain(address);
  }

  private HttpServer closeAtShutdown(HttpServer server) {
    parts.add((AutoCloseable) () -> server.close(GRACE));
    return server;
  }

  private HttpServerLimits limits(int loops) {
    return new HttpServerLimits(
        loops,
        Limits.messageBytesMax(client.requestBytesMax()),
        HttpServerLimits.DEFAULT.bodyBytesMax(),
        client.concurrentStreamsMax(),
        HttpServerLimits.DEFAULT.streamOutboxBytesMax(),
        client.keepAlive().intervalMin(),
        client.keepAlive().interval(),
        client.keepAlive().timeout(),
        HttpServerLimits.DEFAULT.requestArrivalMax(),
        HttpServerLimits.DEFAULT.totals());
  }
}

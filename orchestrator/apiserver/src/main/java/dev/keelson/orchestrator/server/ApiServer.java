package dev.keelson.orchestrator.server;

import dev.keelson.base.worker.Threads;
import dev.keelson.console.ConsoleFiles;
import dev.keelson.orchestrator.admission.webhook.Webhooks;
import dev.keelson.orchestrator.authz.Access;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Transport;
import dev.keelson.orchestrator.endpoint.CatalogLookup;
import dev.keelson.orchestrator.history.read.LastChanges;
import dev.keelson.orchestrator.metrics.WorkMetrics;
import dev.keelson.orchestrator.pki.ClusterKeys;
import dev.keelson.orchestrator.pki.LiveKeys;
import dev.keelson.orchestrator.server.background.EndpointAnnouncer;
import dev.keelson.orchestrator.server.page.ProgramRoutes;
import dev.keelson.orchestrator.storage.ObjectStore;
import dev.keelson.orchestrator.user.User;
import dev.keelson.orchestrator.workload.WorkloadsHandler;
import dev.keelson.serving.grpc.CallMetrics;
import dev.keelson.serving.http.HttpHandler;
import dev.keelson.serving.http.server.HttpServer;
import dev.keelson.serving.http.server.HttpServerLimits;
import dev.keelson.serving.http.server.ListenAddress;
import dev.keelson.serving.http.tls.Tls;
import dev.keelson.serving.lifecycle.Closer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** A running API server. Each request runs on a virtual thread of its own. Thread-safe. */
public final class ApiServer implements AutoCloseable {
  /** The time between ending watches and closing connections. */
  private static final Duration GRACE = Duration.ofSeconds(2);

  /** The time that nodes need to see that this server is no longer an endpoint, and to rewrite their rules. */
  private static final Duration PROXY_DELAY = Duration.ofSeconds(2);

  /** How long {@link #shutDownGracefully} waits for requests in flight: the default timeout of a webhook. */
  private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(10);

  /** kube-apiserver's limit: twice the size of the largest object in etcd. */
  static final int BODY_BYTES_MAX = 3 << 20;

  /** The limit on concurrent in-process requests, which leaves room for other clients. Others wait in order. */
  private static final int LOCAL_IN_FLIGHT_MAX = 64;

  private final Semaphore localSlots = new Semaphore(LOCAL_IN_FLIGHT_MAX, true);
  private final HttpServer server;
  private final ApiHandler handler;
  private final MountedHandler front;
  private final Tls tls;
  private final Wiring wiring;
  private final Closer parts;

  private ApiServer(HttpServer server, ApiHandler handler, MountedHandler front, Tls tls, Wiring wiring, Closer parts) {
    this.server = server;
    this.handler = handler;
    this.front = front;
    this.tls = tls;
    this.wiring = wiring;
    this.parts = parts;
  }

  /**
   * Starts serving.
   *
   * @param random a thread-safe random source for generated names, UIDs and addresses
   * @throws IOException when the port cannot be opened
   */
  public static ApiServer open(ObjectStore store, ApiSettings settings, ClusterKeys keys, InstantSource clock,
      RandomGenerator random) throws IOException {
    var parts = new Closer();
    try {
      return open(store, settings, keys, clock, random, parts);
    } catch (IOException | RuntimeException refused) {
      parts.close();
      throw refused;
    }
  }

  private static ApiServer open(ObjectStore store, ApiSettings settings, ClusterKeys keys, InstantSource clock,
      RandomGenerator random, Closer parts) throws IOException {
    var threads = Threads.executor("request");
    parts.add(threads::shutdownNow);
    var serving = keys.serving();
    var tls = Tls.of(serving.key(), serving.chain(), keys.callerAuthorities());
    var wiring = new Wiring(store, settings, keys, clock, random, parts);
    var handler = wiring.handler(threads);
    var front = new MountedHandler(
        settings.access().console().enabled() ? new ConsoleHandler(new ConsoleFiles(), handler, threads) : handler);
    var server = HttpServer.open(List.of(ListenAddress.secure(settings.address(), tls)), List.of(), front,
        HttpServerLimits.DEFAULT.withBodyBytesMax(BODY_BYTES_MAX),
        CallMetrics.NONE, threads);
    handler.suspension().disconnectWith(() -> server.disconnectClients(GRACE));
    parts.add(wiring.announcer()).start();
    return new ApiServer(server, handler, front, tls, wiring, parts);
  }

  /** Presents these certificates on new connections, from clients and to aggregated servers. */
  public void replaceCertificates(ClusterKeys keys) throws IOException {
    tls.replace(keys.serving().key(), keys.serving().chain(), keys.callerAuthorities());
    wiring.replaceFrontProxy(keys);
  }

  /**
   * Returns the keys that authenticate and sign. A rotation sets new ones before it calls {@link #replaceCertificates}.
   */
  public LiveKeys keys() {
    return wiring.keys();
  }

  /** Metrics of controllers and scheduler in this process, for {@code /metrics}. */
  public WorkMetrics workMetrics() {
    return wiring.workMetrics();
  }

  /** Returns the table to which the embedding program adds its own routes. */
  public ProgramRoutes routes() {
    return wiring.routes();
  }

  /** See {@link MountedHandler}. There is one such handler, and it must authenticate its requests itself. */
  public void mount(String prefix, HttpHandler own) {
    front.mount(prefix, own);
  }

  /** Returns the authorization check, for routes that check permissions themselves. */
  public Access access() {
    return wiring.access();
  }

  /** Returns direct access to the watch caches, without authorization. */
  public CatalogLookup caches() {
    return wiring.lookup();
  }

  /** Whether the store serves reads, which takes a quorum. May block. */
  public boolean isStoreHealthy() {
    return wiring.isStoreHealthy();
  }

  public Webhooks webhooks(boolean isMutating) {
    return wiring.extensions().webhooks(isMutating);
  }

  public WorkloadsHandler workloads() {
    return wiring.workloads();
  }

  public LastChanges lastChanges() {
    return wiring.lastChanges();
  }

  public Suspension suspension() {
    return handler.suspension();
  }

  public List<InetSocketAddress> addresses() {
    return server.addresses();
  }

  /** Reports the nodes that have a fallback tunnel, and those that open one later. The listener must not block. */
  public void onTunnel(Consumer<String> listener) {
    wiring.tunnels().onOpen(listener);
  }

  /** The source addresses of the node's open tunnels, the newest last. */
  public List<InetAddress> tunnelSources(String node) {
    return wiring.tunnels().sources(node);
  }

  /** Fetches a short response from a node's agent, with this server's client certificate. */
  public byte[] readFromAgent(String node, String target, Duration limit) throws IOException {
    return wiring.readFromAgent(node, target, limit);
  }

  /** A client within this process with the permissions of a user. */
  public ApiClient client(User user) {
    return new RestClient(transport(user));
  }

  /** Returns the in-process transport that {@link #client} uses. */
  public Transport transport(User user) {
    return wiring.metered(new LocalTransport(localSlots, handler, user));
  }

  /**
   * Stops serving other processes without failing a request: fails {@code /readyz}, leaves the endpoints of the Service
   * {@code kubernetes}, keeps serving for {@code delay}, and then drains the connections. Clients in this process still
   * work.
   *
   * @param delay if empty, two seconds when pods can switch to another server, and otherwise zero
   */
  public void shutDownGracefully(Optional<Duration> delay) throws InterruptedException {
    var departure = wiring.announcer().leave();
    Thread.sleep(delay.orElse(departure == EndpointAnnouncer.Departure.REPLACED ? PROXY_DELAY : Duration.ZERO));
    server.drain(departure == EndpointAnnouncer.Departure.FAILED ? GRACE : DRAIN_TIMEOUT);
  }

  @Override
  public void close() {
    server.close(GRACE);
    parts.close();
  }
}

package dev.keelson.agent.server;

import dev.keelson.agent.volume.job.VolumeService;
import dev.keelson.base.worker.Threads;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.liveness.Reachability;
import dev.keelson.orchestrator.client.review.AccessReviews;
import dev.keelson.orchestrator.client.review.ClientAuthentication;
import dev.keelson.orchestrator.pki.Identity;
import dev.keelson.orchestrator.user.ClientCertificates;
import dev.keelson.serving.grpc.CallMetrics;
import dev.keelson.serving.http.server.HttpServer;
import dev.keelson.serving.http.server.HttpServerLimits;
import dev.keelson.serving.http.server.ListenAddress;
import dev.keelson.serving.http.tls.Tls;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/** The HTTPS server of the kubelet API. Thread-safe; each request has its own thread. */
public final class NodeServer implements AutoCloseable {
  /** Volume jobs contain CA certificates and lists of snapshots. */
  private static final int BODY_BYTES_MAX = 1 << 20;

  private final HttpServer http;
  private final ExecutorService threads;
  private final Tls tls;
  private final AtomicReference<List<X509Certificate>> clientAuthorities;
  private final ClientAuthentication authentication;
  private Identity identity;

  private NodeServer(HttpServer http, ExecutorService threads, Tls tls, Identity identity,
      AtomicReference<List<X509Certificate>> clientAuthorities, ClientAuthentication authentication) {
    this.authentication = authentication;
    this.identity = identity;
    this.tls = tls;
    this.clientAuthorities = clientAuthorities;
    this.http = http;
    this.threads = threads;
  }

  /**
   * Starts serving.
   *
   * @param client a client with permission to create TokenReviews and SubjectAccessReviews
   * @param peers probes the node with the given name
   * @throws IOException when the port cannot be opened
   */
  public static NodeServer open(
      NodeServerSettings settings, ApiClient client, NodePods nodePods, Streams streams, StatsProvider stats,
      MetricSources metrics, Function<String, Reachability> peers, VolumeService volumes, UpgradeHandler upgrades,
      InstantSource clock) throws IOException {
    var identity = settings.identity();
    var tls = Tls.of(identity.key(), identity.chain(), settings.clientAuthorities());
    var authorities = new AtomicReference<>(settings.clientAuthorities());
    var certificates = new ClientCertificates(authorities::get, clock);
    var authentication = new ClientAuthentication(() -> certificates, client, clock);
    var authorization = new NodeAuthorization(settings.nodeName(), new AccessReviews(client, clock));
    var threads = Threads.executor("node-api");
    var handlers = new RequestHandlers(settings, nodePods, streams, stats, metrics, peers, clock);
    try {
      var http = HttpServer.open(List.of(ListenAddress.secure(settings.address(), tls)), List.of(),
          new RequestDispatcher(authentication, authorization, handlers, new VolumeHandlers(volumes), upgrades,
              threads),
          HttpServerLimits.DEFAULT.withBodyBytesMax(BODY_BYTES_MAX), CallMetrics.NONE, threads);
      return new NodeServer(http, threads, tls, identity, authorities, authentication);
    } catch (IOException refused) {
      threads.shutdownNow();
      throw refused;
    }
  }

  /** Presents this certificate on new connections. */
  public synchronized void setCertificate(Identity renewed) throws IOException {
    tls.replace(renewed.key(), renewed.chain(), clientAuthorities.get());
    identity = renewed;
  }

  /** Accepts only client certificates of these CAs from now on. */
  public synchronized void trust(List<X509Certificate> authorities) throws IOException {
    clientAuthorities.set(List.copyOf(authorities));
    setCertificate(identity);
  }

  /** Makes the API server review each token again. */
  public void forgetTokens() {
    authentication.forgetTokens();
  }

  public int port() {
    return http.addresses().getFirst().getPort();
  }

  @Override
  public void close() {
    http.close();
    threads.shutdownNow();
  }
}

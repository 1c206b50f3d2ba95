package dev.keelson.orchestrator.program.monitor;

import dev.keelson.base.HostName;
import dev.keelson.base.worker.Threads;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.https.ServerRing;
import dev.keelson.orchestrator.client.review.AccessReviews;
import dev.keelson.orchestrator.client.review.ClientAuthentication;
import dev.keelson.orchestrator.pki.Certificates;
import dev.keelson.orchestrator.pki.Identity;
import dev.keelson.orchestrator.pki.Issuer;
import dev.keelson.orchestrator.pki.NodeCredentials;
import dev.keelson.orchestrator.pki.PkiLimits;
import dev.keelson.orchestrator.pki.ServingNames;
import dev.keelson.orchestrator.user.ClientCertificates;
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
import java.net.URI;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Option;

/** The flags for the ports with health, metrics and configuration of programs that serve nothing else. */
public final class MonitorFlags {
  private static final Logger LOG = LoggerFactory.getLogger(MonitorFlags.class);

  @Option(names = "--metrics-bind-address", paramLabel = "HOST:PORT",
      description = "Address on which to serve /metrics, /healthz, /livez and /readyz over plain HTTP (default:"
          + " disabled).")
  @Nullable String address;

  @Option(names = "--secure-port", paramLabel = "PORT",
      description = "HTTPS port for the health endpoints and, for authorized users, /metrics and /configz; 0 disables"
          + " it (default: 10257 for the controllers, 10259 for the scheduler; disabled if that port is in use).")
  @Nullable Integer securePort;

  @Option(names = "--bind-address", paramLabel = "IP", defaultValue = "127.0.0.1",
      description = "IP address for --secure-port (default: ${DEFAULT-VALUE}).")
  String bindAddress = "127.0.0.1";

  @Option(names = "--tls-cert-file", paramLabel = "FILE",
      description = "Serving certificate for --secure-port (default: self-signed at each start).")
  @Nullable Path certificate;

  @Option(names = "--tls-private-key-file", paramLabel = "FILE", description = "Private key for --tls-cert-file.")
  @Nullable Path key;

  @Option(names = "--client-ca-file", paramLabel = "FILE",
      description = "CA bundle for verifying client certificates on --secure-port (default: the client CA that the API"
          + " server publishes).")
  @Nullable Path clientAuthorities;

  @Option(names = "--authentication-kubeconfig", paramLabel = "FILE",
      description = "Kubeconfig for the TokenReviews that authenticate requests to --secure-port (default:"
          + " --kubeconfig).")
  @Nullable Path authenticationKubeconfig;

  @Option(names = "--authorization-kubeconfig", paramLabel = "FILE",
      description = "Kubeconfig for the SubjectAccessReviews that authorize requests to --secure-port (default:"
          + " --kubeconfig).")
  @Nullable Path authorizationKubeconfig;

  /** Accepted because kubeadm's manifests set it. */
  @Option(names = "--requestheader-client-ca-file", paramLabel = "FILE",
      description = "Has no effect: --secure-port does not support authenticating proxies.")
  @Nullable Path proxyAuthorities;

  /**
   * Opens the configured ports.
   *
   * @param defaultPort the program's default HTTPS port
   * @param client the client for token and access reviews
   */
  public void open(int defaultPort, MonitorEndpoints endpoints, ApiClient client, InstantSource clock,
      RandomGenerator random, Closer closer) throws IOException {
    if (address != null) {
      closer.add(serve(ListenAddress.plain(List.of(parseAddress(address))), endpoints::serveAnonymous));
    }
    if (securePort == null || securePort > 0) {
      openSecure(securePort == null ? defaultPort : securePort, endpoints, client, clock, random, closer);
    }
  }

  private void openSecure(int port, MonitorEndpoints endpoints, ApiClient client, InstantSource clock,
      RandomGenerator random, Closer closer) throws IOException {
    var socketAddress = secureAddress(port);
    var identity = identity(clock);
    var tls = Tls.of(identity.key(), identity.chain(), List.of());
    var opened = closer.add(new Closer());
    var access = access(endpoints, client, clock, random, opened);
    try {
      opened.add(serve(List.of(ListenAddress.secure(socketAddress, tls)), access));
    } catch (IOException taken) {
      opened.close();
      if (securePort != null) {
        throw taken;
      }
      LOG.warn("Not serving health, metrics and configuration over HTTPS: {}; choose another port with --secure-port",
          taken.getMessage());
    }
  }

  private MonitorAccess access(MonitorEndpoints endpoints, ApiClient client, InstantSource clock,
      RandomGenerator random, Closer closer) throws IOException {
    var threads = Threads.executor("monitor");
    closer.add(threads::shutdownNow);
    var users = users(client, clock, random, closer);
    return new MonitorAccess(
        new ClientAuthentication(users, client(authenticationKubeconfig, client, closer), clock),
        new AccessReviews(client(authorizationKubeconfig, client, closer), clock), endpoints, threads);
  }

  private Supplier<ClientCertificates> users(ApiClient client, InstantSource clock, RandomGenerator random,
      Closer closer) throws IOException {
    if (clientAuthorities == null) {
      return closer.add(PublishedClientCas.follow(client, clock, random));
    }
    var users = new ClientCertificates(Certificates.read(clientAuthorities), clock);
    return () -> users;
  }

  private static ApiClient client(@Nullable Path kubeconfig, ApiClient fallback, Closer closer) throws IOException {
    return kubeconfig == null ? fallback : new RestClient(closer.add(ServerRing.read(List.of(kubeconfig), "keelson")));
  }

  private InetSocketAddress secureAddress(int port) throws IOException {
    try {
      return new InetSocketAddress(InetAddress.ofLiteral(bindAddress), port);
    } catch (IllegalArgumentException invalid) {
      throw new IOException("--bind-address=" + bindAddress + " with port " + port + " is not a valid IP address and"
          + " port, such as 127.0.0.1 and 10257", invalid);
    }
  }

  private static HttpServer serve(List<ListenAddress> addresses, HttpHandler handler) throws IOException {
    return HttpServer.open(addresses, List.of(), handler, HttpServerLimits.DEFAULT, CallMetrics.NONE, Runnable::run);
  }

  /** Returns the configured serving certificate, or else a self-signed one, as Kubernetes' programs do. */
  private Identity identity(InstantSource clock) throws IOException {
    if ((certificate == null) != (key == null)) {
      throw new IOException("--tls-cert-file and --tls-private-key-file must be specified together");
    }
    if (certificate != null && key != null) {
      return Identity.read(certificate, key);
    }
    var host = HostName.read();
    var names = ServingNames.ofMember(List.of(host, bindAddress));
    return NodeCredentials.selfSigned(new Issuer(clock, new SecureRandom()), host, names, PkiLimits.LIFETIME);
  }

  private static InetSocketAddress parseAddress(String address) throws IOException {
    try {
      var uri = URI.create("http://" + address);
      if (uri.getHost() != null && uri.getPort() >= 0 && uri.getPath().isEmpty()) {
        return new InetSocketAddress(uri.getHost(), uri.getPort());
      }
    } catch (IllegalArgumentException _) {
      // Reported below.
    }
    throw new IOException("--metrics-bind-address=" + address + " is not a valid HOST:PORT, such as 127.0.0.1:10257");
  }
}

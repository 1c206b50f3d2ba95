package dev.keelson.orchestrator.program.monitor;

import dev.keelson.gotext.HostName;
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
import java.util.concurrent.Executors;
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
      description = "Serve /metrics, /healthz, /livez and /readyz there, without TLS (default: nowhere).")
  @Nullable String address;

  @Option(names = "--secure-port", paramLabel = "PORT",
      description = "Serve the same and /configz with TLS, to users with permission (default: 10257 for controllers,"
          + " 10259 for the scheduler, or nowhere if that is taken; 0: nowhere).")
  @Nullable Integer securePort;

  @Option(names = "--bind-address", paramLabel = "IP", defaultValue = "127.0.0.1",
      description = "The address of that port (default: ${DEFAULT-VALUE}).")
  String bindAddress = "127.0.0.1";

  @Option(names = "--tls-cert-file", paramLabel = "FILE",
      description = "The certificate of that port (default: a new one at each start).")
  @Nullable Path certificate;

  @Option(names = "--tls-private-key-file", paramLabel = "FILE", description = "Its key.")
  @Nullable Path key;

  @Option(names = "--client-ca-file", paramLabel = "FILE",
      description = "Who signs the certificates of those who may identify themselves on that port (default: what the"
          + " API servers publish).")
  @Nullable Path clientAuthorities;

  @Option(names = "--authentication-kubeconfig", paramLabel = "FILE",
      description = "By which the API server is asked whose a token is (default: --kubeconfig).")
  @Nullable Path authenticationKubeconfig;

  @Option(names = "--authorization-kubeconfig", paramLabel = "FILE",
      description = "By which the API server is asked what a user may see (default: --kubeconfig).")
  @Nullable Path authorizationKubeconfig;

  /** Manifests of kubeadm have it. */
  @Option(names = "--requestheader-client-ca-file", paramLabel = "FILE",
      description = "Has no effect: on that port, proxies cannot name the user of a request.")
  @Nullable Path proxyAuthorities;

  /**
   * Opens the configured ports.
   *
   * @param usualPort of this kind of program, for TLS
   * @param client asks the API servers who may see what
   */
  public void open(int usualPort, MonitorPages pages, ApiClient client, InstantSource clock, RandomGenerator random,
      Closer parts) throws IOException {
    if (address != null) {
      parts.add(serve(ListenAddress.plain(List.of(place(address))), pages::answerAnyone));
    }
    if (securePort == null || securePort > 0) {
      openSecure(securePort == null ? usualPort : securePort, pages, client, clock, random, parts);
    }
  }

  private void openSecure(int port, MonitorPages pages, ApiClient client, InstantSource clock, RandomGenerator random,
      Closer parts) throws IOException {
    var place = securePlace(port);
    var identity = identity(clock);
    var tls = Tls.of(identity.key(), identity.chain(), List.of());
    var opened = parts.add(new Closer());
    var access = access(pages, client, clock, random, opened);
    try {
      opened.add(serve(List.of(ListenAddress.secure(place, tls)), access));
    } catch (IOException taken) {
      opened.close();
      if (securePort != null) {
        throw taken;
      }
      LOG.warn("no health, metrics and configuration with TLS: {}; --secure-port chooses another port",
          taken.getMessage());
    }
  }

  private MonitorAccess access(MonitorPages pages, ApiClient client, InstantSource clock, RandomGenerator random,
      Closer parts) throws IOException {
    var threads = Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("monitor-", 0).factory());
    parts.add(threads::shutdownNow);
    var users = users(client, clock, random, parts);
    return new MonitorAccess(
        new ClientAuthentication(users, client(authenticationKubeconfig, client, parts), clock),
        new AccessReviews(client(authorizationKubeconfig, client, parts), clock), pages, threads);
  }

  private Supplier<ClientCertificates> users(ApiClient client, InstantSource clock, RandomGenerator random,
      Closer parts) throws IOException {
    if (clientAuthorities == null) {
      return parts.add(UserCertificates.follow(client, clock, random));
    }
    var users = new ClientCertificates(Certificates.read(clientAuthorities), clock);
    return () -> users;
  }

  private static ApiClient client(@Nullable Path kubeconfig, ApiClient usual, Closer parts) throws IOException {
    return kubeconfig == null ? usual : new RestClient(parts.add(ServerRing.read(List.of(kubeconfig), "keelson")));
  }

  private InetSocketAddress securePlace(int port) throws IOException {
    try {
      return new InetSocketAddress(InetAddress.ofLiteral(bindAddress), port);
    } catch (IllegalArgumentException wrong) {
      throw new IOException("--bind-address=" + bindAddress + " with port " + port + " is no IP and PORT, such as"
          + " 127.0.0.1 and 10257", wrong);
    }
  }

  private static HttpServer serve(List<ListenAddress> places, HttpHandler handler) throws IOException {
    return HttpServer.open(places, List.of(), handler, HttpServerLimits.DEFAULT, CallMetrics.NONE, Runnable::run);
  }

  /** Without a configured one it is self-signed, as that of Kubernetes' programs. */
  private Identity identity(InstantSource clock) throws IOException {
    if ((certificate == null) != (key == null)) {
      throw new IOException("--tls-cert-file and --tls-private-key-file go together: give both or none");
    }
    if (certificate != null && key != null) {
      return Identity.read(certificate, key);
    }
    var host = HostName.read();
    var names = ServingNames.ofMember(List.of(host, bindAddress));
    return NodeCredentials.serving(new Issuer(clock, new SecureRandom()), host, names, PkiLimits.LIFETIME);
  }

  private static InetSocketAddress place(String address) throws IOException {
    try {
      var uri = URI.create("http://" + address);
      if (uri.getHost() != null && uri.getPort() >= 0 && uri.getPath().isEmpty()) {
        return new InetSocketAddress(uri.getHost(), uri.getPort());
      }
    } catch (IllegalArgumentException _) {
      // Said below.
    }
    throw new IOException("--metrics-bind-address=" + address + " is no HOST:PORT, such as 127.0.0.1:10257");
  }
}

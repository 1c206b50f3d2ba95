package dev.keelson.orchestrator.client.tunnel;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.base.file.AtomicFile;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.https.LearnedServers;
import dev.keelson.orchestrator.client.liveness.Machines;
import dev.keelson.orchestrator.client.tunnel.TunnelConnection.Rejected;
import dev.keelson.orchestrator.fixture.Patience;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.live.Callers;
import dev.keelson.orchestrator.live.LiveApi;
import dev.keelson.orchestrator.pki.CertificateSpec;
import dev.keelson.orchestrator.pki.Identity;
import dev.keelson.orchestrator.pki.Issuer;
import dev.keelson.orchestrator.pki.Kubeconfig;
import dev.keelson.orchestrator.pki.NodeCredentials;
import dev.keelson.orchestrator.pki.PkiLimits;
import dev.keelson.orchestrator.pki.ServingNames;
import dev.keelson.serving.grpc.CallMetrics;
import dev.keelson.serving.http.HttpCall;
import dev.keelson.serving.http.server.HttpServer;
import dev.keelson.serving.http.server.HttpServerLimits;
import dev.keelson.serving.http.server.ListenAddress;
import dev.keelson.serving.http.tls.Tls;
import dev.keelson.serving.lifecycle.Closer;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Both ends of the tunnel. The Node names another port than its agent's, which stands for a private address. */
@Timeout(120)
final class NodeTunnelTest {
  private static final Issuer ISSUER = new Issuer(InstantSource.system(), new SecureRandom());
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  /** Longer than a test may take, so a request that waits for the direct attempt fails it. */
  private static final Duration LONG = Duration.ofMinutes(10);

  private final Closer parts = new Closer();
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final Semaphore opened = new Semaphore(0);
  private final Semaphore echoEnded = new Semaphore(0);
  private final LearnedServers learned = new LearnedServers();
  private final byte[] large = new byte[4 << 20];

  @TempDir
  private Path directory;

  private LiveApi api;

  /** Never responds. */
  private ServerSocket silent;

  @BeforeEach
  void start() throws IOException {
    new SplittableRandom(1).nextBytes(large);
    parts.add(threads::shutdownNow);
    api = server();
    silent = parts.add(new ServerSocket(0, 1, LOOPBACK));
  }

  @AfterEach
  void stop() {
    parts.close();
  }

  @Test
  void concurrent_requests_reach_a_silent_node_with_the_servers_certificate() throws Exception {
    register(api, silent.getLocalPort(), true);
    connect(api.keys().serving(), LONG);
    assertEquals("CN=" + Machines.SERVER_USER, read(api, "/caller"));
    Callable<byte[]> request = () -> api.server().readFromAgent("n1", "/large", LONG);
    for (var response : threads.invokeAll(Collections.nCopies(6, request))) {
      assertArrayEquals(large, response.get());
    }
  }

  @Test
  void a_late_listener_learns_of_an_open_tunnel_and_its_source() throws Exception {
    register(api, silent.getLocalPort(), false);
    connect(selfSigned("n1"), LONG);
    var reported = new Semaphore(0);
    api.server().onTunnel(_ -> reported.release());
    assertTrue(reported.tryAcquire());
    assertEquals(List.of(LOOPBACK), api.server().tunnelSources("n1"));
  }

  @Test
  void an_upgraded_request_carries_bytes_both_ways_and_its_end_reaches_the_agent() throws Exception {
    register(api, silent.getLocalPort(), false);
    connect(selfSigned("n1"), LONG);
    var admin = kubeconfig("admin.conf", "admin", "system:masters");
    try (var terminal = new ServerSocket(0, 1, LOOPBACK);
        var exec = TunnelConnection.open(url(api), admin, "/api/v1/nodes/n1/proxy/echo")) {
      var _ = threads.submit(() -> {
        exec.forward(new InetSocketAddress(LOOPBACK, terminal.getLocalPort()));
        return true;
      });
      try (var user = terminal.accept()) {
        user.setSoTimeout(60_000);
        var _ = threads.submit(() -> {
          user.getOutputStream().write(large);
          return true;
        });
        assertArrayEquals(large, user.getInputStream().readNBytes(large.length));
      }
    }
    echoEnded.acquire();
  }

  @Test
  void another_machine_at_the_address_gets_no_request_and_the_node_is_reached_directly_once_it_is_there()
      throws Exception {
    var tls = tls(selfSigned("n2"));
    register(api, agent("direct", tls).getPort(), false);
    var own = selfSigned("n1");
    connect(own, LONG);
    assertEquals("tunnel", read(api, "/"));
    tls.replace(own.key(), own.chain(), api.keys().clientAuthorities());
    var patience = new Patience();
    while (!read(api, "/").equals("direct")) {
      assertTrue(patience.lasts());
    }
  }

  @Test
  void the_agents_certificate_is_verified_inside_the_tunnel() throws Exception {
    register(api, agent("direct", tls(api.keys().serving())).getPort(), true);
    connect(selfSigned("n1"), LONG);
    assertEquals("tls: failed to verify certificate: x509: certificate signed by unknown authority",
        assertThrows(IOException.class, () -> read(api, "/")).getMessage());
  }

  @Test
  void a_request_that_waits_on_a_new_server_gets_the_tunnel_when_the_agent_learns_of_it() throws Exception {
    register(api, silent.getLocalPort(), false);
    connect(selfSigned("n1"), LONG);
    var second = server();
    register(second, silent.getLocalPort(), false);
    var response = threads.submit(() -> read(second, "/"));
    parts.add(silent.accept());
    learned.set(List.of(url(second)));
    assertEquals("tunnel", response.get());
    assertEquals("tunnel", read(api, "/"));
  }

  @Test
  void the_agent_replaces_a_silent_control_connection() throws Exception {
    register(api, silent.getLocalPort(), false);
    connect(selfSigned("n1"), Duration.ofMillis(200));
    opened.acquire();
    assertEquals("tunnel", read(api, "/"));
  }

  @Test
  void each_stream_is_authenticated_with_the_current_credentials() throws Exception {
    register(api, silent.getLocalPort(), false);
    connect(selfSigned("n1"), LONG);
    var _ = kubeconfig("node.conf", "system:node:n2", "system:nodes");
    assertThrows(IOException.class, () -> api.server().readFromAgent("n1", "/", Duration.ofSeconds(1)));
    var _ = kubeconfig("node.conf", "system:node:n1", "system:nodes");
    assertEquals("tunnel", read(api, "/"));
  }

  @Test
  void only_a_registered_node_opens_a_tunnel_and_only_its_own() throws Exception {
    register(api, silent.getLocalPort(), false);
    var callers = parts.add(new Callers(api, api.address().getPort()));
    for (var path : List.of(TunnelProtocol.CONTROL_PATH, TunnelProtocol.STREAM_PATH)) {
      for (var user : List.of("", "jane", "system:node:n1", "system:node:n2 system:nodes")) {
        assertEquals(403, callers.status(user, "GET", path + "?node=n1", ""), user);
      }
      assertEquals(404, callers.status("system:node:n2 system:nodes", "GET", path + "?node=n2", ""));
      assertEquals(400, callers.status("system:node:n1 system:nodes", "GET", path + "?node=n1", ""));
    }
    var own = kubeconfig("node.conf", "system:node:n1", "system:nodes");
    assertEquals(410, assertThrows(Rejected.class,
        () -> TunnelConnection.open(url(api), own, TunnelProtocol.STREAM_PATH + "?node=n1")).status());
  }

  @Test
  void a_restarting_server_is_retried_soon_and_an_older_one_rarely() {
    assertEquals(Duration.ofSeconds(4), TunnelClient.nextPause(LONG, new ConnectException()));
    assertEquals(Duration.ofSeconds(4), TunnelClient.nextPause(LONG, new Rejected(503)));
    assertEquals(Duration.ofMinutes(2), TunnelClient.nextPause(LONG, new Rejected(403)));
  }

  /** All servers share the directory, and so the CA. */
  private LiveApi server() {
    var started = parts.add(LiveApi.startReachingLoopback(directory));
    started.server().onTunnel(_ -> opened.release());
    return started;
  }

  private static void register(LiveApi server, int port, boolean verifiable) {
    server.admin().create(ResourceTypes.NODES, "", Yaml.object("""
        {apiVersion: v1, kind: Node, metadata: {name: n1, annotations: {%s: "%s"}}, status: {
          addresses: [{type: InternalIP, address: 127.0.0.1}], daemonEndpoints: {kubeletEndpoint: {Port: %d}}}}"""
        .formatted(NodeCredentials.VERIFIABLE, verifiable, port)));
  }

  private void connect(Identity serving, Duration silenceMax) throws IOException, InterruptedException {
    var credentials = List.of(kubeconfig("node.conf", "system:node:n1", "system:nodes"));
    parts.add(TunnelClient.start("n1", agent("tunnel", tls(serving)), credentials, learned, silenceMax));
    opened.acquire();
  }

  private Path kubeconfig(String name, String user, String group) throws IOException {
    var identity = ISSUER.issue(
        api.keys().signer().orElseThrow(), CertificateSpec.client(user, List.of(group), PkiLimits.LIFETIME));
    var file = directory.resolve(name);
    AtomicFile.writeSecret(file, new Kubeconfig(url(api), api.keys().rootAuthorities(), user, identity).yaml());
    return file;
  }

  private InetSocketAddress agent(String name, Tls tls) throws IOException {
    return parts.add(HttpServer.open(List.of(ListenAddress.secure(new InetSocketAddress(LOOPBACK, 0), tls)), List.of(),
        call -> respond(call, name), HttpServerLimits.DEFAULT, CallMetrics.NONE, threads)).addresses().getFirst();
  }

  private void respond(HttpCall call, String name) {
    switch (call.path()) {
      case "/large" -> call.respond(200, "", large);
      case "/caller" ->
          call.respond(200, "", call.clientCertificates().getFirst().getSubjectX500Principal().getName()
              .getBytes(UTF_8));
      case "/echo" -> {
        var _ = threads.submit(() -> {
          try (var stream = call.upgrade(TunnelProtocol.UPGRADE)) {
            return stream.input().transferTo(stream.output());
          } finally {
            echoEnded.release();
          }
        });
      }
      default -> call.respond(200, "", name.getBytes(UTF_8));
    }
  }

  private Tls tls(Identity identity) throws IOException {
    return Tls.of(identity.key(), identity.chain(), api.keys().clientAuthorities());
  }

  private static Identity selfSigned(String node) {
    return NodeCredentials.selfSigned(
        ISSUER, node, new ServingNames(List.of(node), List.of(LOOPBACK)), PkiLimits.LIFETIME);
  }

  private static String read(LiveApi server, String target) throws IOException {
    return new String(server.server().readFromAgent("n1", target, LONG), UTF_8);
  }

  private static String url(LiveApi server) {
    return "https://127.0.0.1:" + server.address().getPort();
  }
}

package dev.keelson.orchestrator.client.https;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.fixture.Patience;
import dev.keelson.orchestrator.fixture.TokenKeyFiles;
import dev.keelson.orchestrator.live.LiveApi;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.pki.CertificateSpec;
import dev.keelson.orchestrator.pki.Issuer;
import dev.keelson.orchestrator.pki.PkiDirectory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerRingTest {
  private static final ObjectKey DEFAULT = ObjectKey.of("default");
  private static final Duration PATIENT = Duration.ofMinutes(1);

  @TempDir
  private Path directory;

  @Test
  void a_server_that_is_silent_is_left_for_the_next_and_one_that_answers_is_kept() throws Exception {
    try (var api = LiveApi.start(directory); var gone = silent(); var spare = silent();
        var ring = ServerRing.read(List.of(kubeconfig(api, "gone", gone.getLocalPort()),
            kubeconfig(api, "there", api.address().getPort()), kubeconfig(api, "spare", spare.getLocalPort())),
            "tester")) {
      var client = new RestClient(ring);
      retried(() -> client.get(ResourceTypes.NAMESPACES, DEFAULT));
      for (int i = 0; i < 3; i++) {
        assertEquals("default", Metadata.name(client.get(ResourceTypes.NAMESPACES, DEFAULT)));
      }
    }
  }

  @Test
  void who_listens_to_a_server_that_has_lost_its_power_hears_of_that() throws Exception {
    try (var api = LiveApi.start(directory); var wire = new Wire(api.address().getPort());
        var transport = new HttpsTransport(
            Kubeconfig.read(kubeconfig(api, "wired", wire.port())), "tester", Duration.ofMillis(200))) {
      var client = new RestClient(transport);
      var version = client.list(ResourceTypes.NAMESPACES, Selection.ALL).resourceVersion();
      try (var changes = client.watch(ResourceTypes.NAMESPACES, Selection.ALL, version)) {
        wire.cut();
        assertThrows(Unreachable.class, () -> {
          while (changes.next().isPresent()) { }
        });
      }
    }
  }

  @Test
  void a_patient_client_outlasts_a_stall_that_ends_another() throws Exception {
    try (var api = LiveApi.start(directory); var wire = new Wire(api.address().getPort())) {
      var config = Kubeconfig.read(kubeconfig(api, "wired", wire.port()));
      try (var usual = new HttpsTransport(config, "tester", Duration.ofSeconds(1)); var patient =
          new HttpsTransport(config, "tester", Duration.ofMillis(200), PATIENT, new ServerAddress(config.server()))) {
        for (var transport : List.of(usual, patient)) {
          retried(() -> new RestClient(transport).get(ResourceTypes.NAMESPACES, DEFAULT));
        }
        wire.stall();
        var namespace =
            CompletableFuture.supplyAsync(() -> new RestClient(patient).get(ResourceTypes.NAMESPACES, DEFAULT));
        assertThrows(Unreachable.class, () -> new RestClient(usual).get(ResourceTypes.NAMESPACES, DEFAULT));
        wire.resume();
        assertEquals("default", Metadata.name(namespace.get()));
      }
    }
  }

  @Test
  void a_request_that_the_client_aborts_says_so() throws Exception {
    try (var api = LiveApi.start(directory); var mute = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      var transport = new HttpsTransport(Kubeconfig.read(kubeconfig(api, "mute", mute.getLocalPort())), "tester");
      var failure = CompletableFuture.supplyAsync(() ->
          assertThrows(Unreachable.class, () -> new RestClient(transport).get(ResourceTypes.NAMESPACES, DEFAULT)));
      try (var _ = mute.accept()) {
        transport.close();
        assertEquals("https://127.0.0.1:" + mute.getLocalPort()
            + ": request cancelled because the client closed the connection", failure.get().getMessage());
      }
    }
  }

  @Test
  void a_write_that_was_never_sent_goes_to_a_learned_server() throws Exception {
    var learned = new LearnedServers();
    try (var api = LiveApi.start(directory); var gone = silent(); var ring = ServerRing.start(
        List.of(Kubeconfig.read(kubeconfig(api, "gone", gone.getLocalPort()))), learned, "tester", PATIENT)) {
      var client = new RestClient(ring);
      var failure = assertThrows(Unreachable.class, () -> client.create(ResourceTypes.NAMESPACES, "", shop()));
      assertEquals("https://127.0.0.1:" + gone.getLocalPort() + ": connection refused", failure.getMessage());
      learned.set(List.of("https://127.0.0.1:" + api.address().getPort()));
      assertEquals("shop", Metadata.name(client.create(ResourceTypes.NAMESPACES, "", shop())));
    }
  }

  @Test
  void a_replacement_is_used_instead_of_the_server_in_the_kubeconfig() throws Exception {
    try (var api = LiveApi.start(directory); var gone = silent()) {
      var learned = new LearnedServers(Optional.of("https://127.0.0.1:" + api.address().getPort()));
      try (var ring = ServerRing.read(List.of(kubeconfig(api, "gone", gone.getLocalPort())), learned, "tester")) {
        var client = new RestClient(ring);
        assertEquals("default", Metadata.name(retried(() -> client.get(ResourceTypes.NAMESPACES, DEFAULT))));
        assertEquals(Optional.empty(), learned.preferred(), "the ring did not have to switch");
      }
    }
  }

  @Test
  void watches_leave_a_server_that_drops_packets() throws Exception {
    var learned = new LearnedServers();
    try (var api = LiveApi.start(directory); var wire = new Wire(api.address().getPort()); var ring = ServerRing.start(
        List.of(Kubeconfig.read(kubeconfig(api, "wired", wire.port()))), learned, "tester", Duration.ofMillis(300))) {
      var client = new RestClient(ring);
      var version = client.list(ResourceTypes.NAMESPACES, Selection.ALL).resourceVersion();
      var other = "https://127.0.0.1:" + api.address().getPort();
      try (var changes = client.watch(ResourceTypes.NAMESPACES, Selection.ALL, version)) {
        wire.cut();
        learned.set(List.of(other));
        assertThrows(Unreachable.class, () -> {
          while (changes.next().isPresent()) { }
        });
      }
      assertEquals("default", Metadata.name(retried(() -> client.get(ResourceTypes.NAMESPACES, DEFAULT))));
      assertEquals(Optional.of(other), learned.preferred());
    }
  }

  @Test
  void a_suspected_server_is_left_without_a_failed_request() throws Exception {
    var learned = new LearnedServers();
    try (var api = LiveApi.start(directory); var mute = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        var spare = new HttpsTransport(configOf(api), "tester"); var _ = ServerRing.start(
            List.of(Kubeconfig.read(kubeconfig(api, "mute", mute.getLocalPort()))), learned, "tester", PATIENT)) {
      awaitReadiness(spare, true);
      learned.set(List.of(spare.url()));
      learned.suspect(url -> url.endsWith(":" + mute.getLocalPort()));
      var patience = new Patience();
      while (learned.preferred().isEmpty()) {
        assertTrue(patience.lasts(), "the ring has not switched");
      }
    }
  }

  @Test
  void a_ring_that_only_watches_follows_one_that_has_left_their_server() throws Exception {
    var learned = new LearnedServers();
    try (var api = LiveApi.start(directory); var wire = new Wire(api.address().getPort());
        var spare = new HttpsTransport(configOf(api), "tester")) {
      var configs = List.of(Kubeconfig.read(kubeconfig(api, "wired", wire.port())), configOf(api));
      awaitReadiness(spare, true);
      try (var watching = ServerRing.start(configs, learned, "tester", Duration.ofDays(1));
          var asking = ServerRing.start(configs, learned, "tester", Duration.ofSeconds(2))) {
        var client = new RestClient(watching);
        var version = client.list(ResourceTypes.NAMESPACES, Selection.ALL).resourceVersion();
        try (var changes = client.watch(ResourceTypes.NAMESPACES, Selection.ALL, version)) {
          wire.cut();
          retried(() -> new RestClient(asking).get(ResourceTypes.NAMESPACES, DEFAULT));
          assertThrows(Unreachable.class, () -> {
            while (changes.next().isPresent()) { }
          });
        }
        assertEquals(spare.url(), watching.url());
      }
    }
  }

  @Test
  void a_server_that_is_about_to_shut_down_is_kept_until_it_ends_the_connection() throws Exception {
    var learned = new LearnedServers();
    try (var api = LiveApi.start(directory); var other = LiveApi.start(directory);
        var transport = new HttpsTransport(configOf(api), "tester");
        var spare = new HttpsTransport(configOf(other), "tester");
        var ring = ServerRing.start(List.of(configOf(api)), learned, "tester", PATIENT)) {
      learned.set(List.of(spare.url()));
      awaitReadiness(spare, true);
      awaitReadiness(transport, true);
      var retirement = new FutureTask<>(() -> {
        api.server().shutDownGracefully(Optional.of(Duration.ofHours(1)));
        return true;
      });
      Thread.startVirtualThread(retirement);
      try {
        awaitReadiness(transport, false);
        assertFalse(ring.checkCurrent());
      } finally {
        retirement.cancel(true);
      }
      api.server().shutDownGracefully(Optional.of(Duration.ZERO));
      assertTrue(ring.checkCurrent());
      assertEquals(Optional.of(spare.url()), learned.preferred());
    }
  }

  private Kubeconfig configOf(LiveApi api) throws IOException {
    int port = api.address().getPort();
    return Kubeconfig.read(kubeconfig(api, "port-" + port, port));
  }

  private static void awaitReadiness(HttpsTransport server, boolean expected) {
    var patience = new Patience();
    while (server.isReady(PATIENT).join() != expected) {
      assertTrue(patience.lasts(), () -> "readiness is not " + expected);
    }
  }

  private static ObjectNode shop() {
    var namespace = JsonNodeFactory.instance.objectNode();
    namespace.putObject("metadata").put("name", "shop");
    return namespace;
  }

  /** On a slow machine, the first check of the other servers may time out. */
  private static ObjectNode retried(Supplier<ObjectNode> request) {
    var patience = new Patience();
    while (true) {
      try {
        return request.get();
      } catch (Unreachable failed) {
        assertTrue(patience.lasts(), failed::toString);
      }
    }
  }

  /** Leads to a server, delays everything while it is stalled, and swallows everything once it is cut. */
  private static final class Wire implements AutoCloseable {
    private final ServerSocket socket = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final int server;
    private volatile boolean cut;
    private volatile CompletableFuture<Boolean> flowing = CompletableFuture.completedFuture(true);

    Wire(int server) throws IOException {
      this.server = server;
      var _ = Thread.ofVirtual().start(this::serve);
    }

    int port() {
      return socket.getLocalPort();
    }

    void cut() {
      cut = true;
    }

    void stall() {
      flowing = new CompletableFuture<>();
    }

    void resume() {
      flowing.complete(true);
    }

    private void serve() {
      try {
        while (true) {
          var here = socket.accept();
          var there = new Socket(InetAddress.getLoopbackAddress(), server);
          var _ = Thread.ofVirtual().start(() -> pass(here, there));
          var _ = Thread.ofVirtual().start(() -> pass(there, here));
        }
      } catch (IOException closed) {
        // The test is over.
      }
    }

    private void pass(Socket from, Socket to) {
      try (from; to) {
        var buffer = new byte[8_192];
        for (int count = from.getInputStream().read(buffer); count >= 0; count = from.getInputStream().read(buffer)) {
          if (flowing.join() && !cut) {
            to.getOutputStream().write(buffer, 0, count);
          }
        }
      } catch (IOException closed) {
        // By one side or the other.
      }
    }

    @Override
    public void close() throws IOException {
      resume();
      socket.close();
    }
  }

  private Path kubeconfig(LiveApi api, String name, int port) throws IOException {
    var clock = Clock.systemUTC();
    var admin = CertificateSpec.client("kubernetes-admin", List.of("system:masters"), Duration.ofDays(1));
    var file = directory.resolve(name);
    new PkiDirectory(TokenKeyFiles.in(directory), new Issuer(clock, new SecureRandom()), clock)
        .ensureKubeconfig(file, "https://127.0.0.1:" + port, api.keys(), admin);
    return file;
  }

  /** Has its port, and does not listen. */
  private static Socket silent() throws IOException {
    var socket = new Socket();
    socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    return socket;
  }
}

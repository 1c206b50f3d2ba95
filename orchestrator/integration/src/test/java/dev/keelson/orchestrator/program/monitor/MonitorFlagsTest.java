package dev.keelson.orchestrator.program.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.orchestrator.fixture.Patience;
import dev.keelson.orchestrator.live.Callers;
import dev.keelson.orchestrator.live.LiveApi;
import dev.keelson.orchestrator.metrics.WorkMetrics;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.zpages.ZPages;
import dev.keelson.serving.lifecycle.Closer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MonitorFlagsTest {
  private static final List<String> HEALTH = List.of("/healthz", "/livez", "/readyz");

  @TempDir
  private Path directory;

  private LiveApi api;
  private final Closer parts = new Closer();

  @BeforeEach
  void start() {
    api = LiveApi.start(directory);
  }

  @AfterEach
  void stop() {
    parts.close();
    api.close();
  }

  @Test
  void without_tls_everybody_sees_health_and_metrics() throws Exception {
    var flags = new MonitorFlags();
    flags.securePort = 0;
    openFree(flags, port -> flags.address = "127.0.0.1:" + port);
    try (var http = HttpClient.newHttpClient()) {
      for (var path : HEALTH) {
        assertEquals("ok", get(http, flags.address + path).body());
      }
      assertTrue(get(http, flags.address + "/metrics").body().contains("workqueue_depth{name=\"job\"} 0"));
      assertEquals(404, get(http, flags.address + "/configz").statusCode());
      assertEquals(404, get(http, flags.address + "/flagz").statusCode());
      assertEquals(404, get(http, flags.address + "/").statusCode());
    }
  }

  @Test
  void with_tls_the_api_server_says_who_sees_more_than_health() throws Exception {
    var flags = new MonitorFlags();
    flags.certificate = directory.resolve("apiserver.crt");
    flags.key = directory.resolve("apiserver.key");
    int port = openFree(flags, free -> flags.securePort = free);
    try (var callers = new Callers(api, port)) {
      for (var path : HEALTH) {
        assertEquals(200, callers.status("", "GET", path, ""));
      }
      assertEquals(403, callers.status("", "GET", "/metrics", ""));
      // The authorities of users are read in the background.
      var patience = new Patience();
      while (callers.status("kubernetes-admin", "GET", "/configz", "") == 401) {
        assertTrue(patience.lasts(), "the administrator stays unknown");
      }
      try (var body = callers.ask("GET", "/configz", "*/*", "text/plain", new byte[0]).body()) {
        assertEquals("{\"a\":1}", new String(body.readAllBytes(), StandardCharsets.UTF_8));
      }
      try (var body = callers.ask("GET", "/statusz", "*/*", "text/plain", new byte[0]).body()) {
        assertTrue(new String(body.readAllBytes(), StandardCharsets.UTF_8).startsWith("kube-scheduler statusz"));
      }
      assertEquals(403, callers.status("", "GET", "/flagz", ""));
      assertEquals(404, callers.status("kubernetes-admin", "GET", "/", ""));
    }
  }

  @Test
  void a_usual_port_that_is_taken_keeps_nobody_from_working() throws Exception {
    try (var other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      open(new MonitorFlags(), other.getLocalPort());
      var flags = new MonitorFlags();
      flags.securePort = other.getLocalPort();
      assertThrows(IOException.class, () -> open(flags, 0));
    }
  }

  @Test
  void what_is_no_address_is_named() {
    var flags = new MonitorFlags();
    for (var wrong : List.of("10257", "127.0.0.1", ":10257", "http://127.0.0.1:1", "127.0.0.1:1/metrics")) {
      flags.address = wrong;
      var refused = assertThrows(IOException.class, () -> open(flags, 0));
      assertEquals("--metrics-bind-address=" + wrong + " is not a valid HOST:PORT, such as 127.0.0.1:10257",
          refused.getMessage());
    }
  }

  private interface Choice {
    void take(int port);
  }

  /** Between the look for a free port and its use, somebody else may take it. */
  private int openFree(MonitorFlags flags, Choice choice) throws IOException {
    while (true) {
      int port = freePort();
      choice.take(port);
      try {
        open(flags, 0);
        return port;
      } catch (IOException refused) {
        if (!String.valueOf(refused.getMessage()).endsWith("address already in use")) {
          throw refused;
        }
      }
    }
  }

  private void open(MonitorFlags flags, int usualPort) throws IOException {
    var metrics = new WorkMetrics();
    var _ = metrics.queue("job");
    var pages = new MonitorEndpoints(metrics, JsonNodeFactory.instance.objectNode().put("a", 1),
        new ZPages("kube-scheduler", Release.LATEST, Map::of, InstantSource.system()));
    flags.open(usualPort, pages, api.user("system:kube-scheduler"), InstantSource.system(), new SplittableRandom(1),
        parts);
  }

  private static HttpResponse<String> get(HttpClient http, String address) throws Exception {
    var request = HttpRequest.newBuilder(URI.create("http://" + address)).build();
    return http.send(request, HttpResponse.BodyHandlers.ofString());
  }

  private static int freePort() throws IOException {
    try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }
}

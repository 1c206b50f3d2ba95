package dev.keelson.serving.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.serving.grpc.CallMetrics;
import dev.keelson.serving.grpc.GrpcTestServer;
import dev.keelson.serving.http.server.HttpServerLimits;
import java.io.IOException;
import java.net.SocketException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server that shuts down answers the clients that have reached it, because they cannot safely repeat a write. */
@Timeout(60)
class DrainTest {
  private static final String GET = "GET / HTTP/1.1\r\nHost: h\r\n\r\n";
  private static final String GREETING = Wire.PREFACE + Wire.frame(Wire.SETTINGS, 0, 0, "");
  /** More than the kernel buffers. */
  private static final int LARGE_BYTES = 12 << 20;

  private final CompletableFuture<Boolean> blocked = new CompletableFuture<>();
  private final CompletableFuture<Boolean> released = new CompletableFuture<>();

  /** With one loop, all connections begin to drain before any of them is read again. */
  private final GrpcTestServer server = new GrpcTestServer(
      GrpcTestServer.limits(Duration.ofMinutes(1), HttpServerLimits.DEFAULT.totals()), CallMetrics.NONE, this::respond);
  private final Wire client = new Wire(server.address());
  /** Connects later, so its response shows that {@link #client} has been accepted. */
  private final Wire idle = new Wire(server.address());
  private final Thread draining = Thread.ofPlatform().unstarted(() -> server.http().drain(Duration.ofMinutes(10)));

  DrainTest() throws IOException {
    idle.send(GET).readUntil("0 bytes");
  }

  private void respond(HttpCall call) {
    if (call.path().equals("/block")) {
      blocked.complete(true);
      var _ = released.join();
    }
    call.respond(200, "text/plain",
        call.path().equals("/large") ? new byte[LARGE_BYTES] : (call.body().length + " bytes").getBytes(UTF_8));
  }

  @AfterEach
  void close() throws IOException {
    released.complete(true);
    client.close();
    idle.close();
    server.close();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 10})
  void the_first_request_in_http_1_may_come_after_the_port_has_closed(int earlyBytes) throws Exception {
    client.send(GET.substring(0, earlyBytes));
    drainUntilThePortIsClosed();
    var response = client.send(GET.substring(earlyBytes)).readAll();
    assertTrue(response.endsWith("0 bytes"), response);
    draining.join();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void the_first_request_in_http_2_may_come_after_the_port_has_closed(boolean greetsEarly) throws Exception {
    client.send(greetsEarly ? GREETING : "");
    drainUntilThePortIsClosed();
    client.send((greetsEarly ? "" : GREETING)
        + Wire.frame(1, 4, 1, Wire.headers(":method", "POST", ":path", "/", ":scheme", "http", ":authority", "h")));
    assertEquals(Wire.number(1) + Wire.number(0), client.readFrame(Wire.GOAWAY).payload(), "stream 1, no error");
    assertEquals("3 bytes", client.send(Wire.frame(0, 1, 1, "abc")).readFrame(0).payload());
    draining.join();
  }

  @ParameterizedTest
  @ValueSource(ints = {3, HttpLimits.UNCHECKED_BODY_BYTES_MAX + 1})
  void a_request_whose_body_is_on_its_way_is_answered(int bytes) throws Exception {
    client.send("POST / HTTP/1.1\r\nHost: h\r\nExpect: 100-continue\r\nContent-Length: " + bytes + "\r\n\r\n")
        .readUntil("\r\n\r\n");
    drainUntilIdleConnectionsAreClosed();
    var response = client.send("x".repeat(bytes)).readAll();
    assertTrue(response.contains("Connection: close") && response.endsWith(bytes + " bytes"), response);
    draining.join();
  }

  @Test
  void a_connection_that_waits_for_a_busy_loop_is_still_accepted() throws Exception {
    client.send(GET.replace(" / ", " /block "));
    var _ = blocked.get();
    try (var queued = new Wire(server.address()).send(GET)) {
      draining.start();
      while (draining.isAlive() && draining.getState() != Thread.State.TIMED_WAITING) {
        Thread.onSpinWait();
      }
      released.complete(true);
      var response = queued.readAll();
      assertTrue(response.endsWith("0 bytes"), response);
    }
    draining.join();
  }

  @Test
  void a_loop_that_hangs_does_not_keep_the_server_from_stopping() throws Exception {
    client.send(GET.replace(" / ", " /block "));
    var _ = blocked.get();
    var stopping = Thread.ofPlatform().start(() -> server.http().drain(Duration.ZERO));
    assertTrue(stopping.join(Duration.ofSeconds(50)));
  }

  @Test
  void a_response_that_the_client_still_reads_is_not_cut_off() throws Exception {
    client.send(GET.replace(" / ", " /large ")).readUntil("\r\n\r\n");
    drainUntilIdleConnectionsAreClosed();
    assertEquals(LARGE_BYTES, client.readAll().length());
    draining.join();
  }

  @Test
  void a_client_that_leaves_without_a_request_is_not_waited_for() throws Exception {
    drainUntilThePortIsClosed();
    client.close();
    assertTrue(draining.join(Duration.ofSeconds(30)));
  }

  @Test
  @Timeout(20)
  void a_silent_client_is_disconnected_within_the_grace_period() throws Exception {
    server.http().drain(Duration.ofMillis(100));
    assertEquals("", client.readAll());
  }

  private void drainUntilThePortIsClosed() throws IOException {
    draining.start();
    while (true) {
      try (var probe = new Wire(server.address())) {
        probe.send("GET / HTTP/1.0\r\n\r\n").readAll();
      } catch (SocketException closed) {
        return;
      }
    }
  }

  private void drainUntilIdleConnectionsAreClosed() throws IOException {
    draining.start();
    assertEquals("", idle.readAll());
  }
}

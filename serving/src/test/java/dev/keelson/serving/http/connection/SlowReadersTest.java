package dev.keelson.serving.http.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.serving.grpc.CallMetrics;
import dev.keelson.serving.grpc.GrpcTestServer;
import dev.keelson.serving.http.HttpHandler;
import dev.keelson.serving.http.Wire;
import dev.keelson.serving.http.server.HttpServerLimits;
import dev.keelson.serving.http.server.HttpServerLimits.Totals;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Clients who ask for much and do not read it. */
@Timeout(300)
class SlowReadersTest {
  private static final int ANSWER_BYTES = 16 << 20;
  /** What the kernel takes on both sides of a connection within one machine, at most. */
  private static final int KERNEL_BYTES_MAX = 10 << 20;
  private static final long UNREAD_BYTES_MAX = 48 << 20;
  private static final int MODEST_BYTES = 1 << 20;
  private static final String ASK = "GET /large HTTP/1.1\r\nHost: h\r\n\r\n";

  private final AtomicInteger asked = new AtomicInteger();

  private GrpcTestServer start() throws IOException {
    HttpHandler large = call -> {
      asked.incrementAndGet();
      call.respond(200, "text/plain", new byte[switch (call.path()) {
        case "/large" -> ANSWER_BYTES;
        case "/modest" -> MODEST_BYTES;
        default -> 5;
      }]);
    };
    return new GrpcTestServer(GrpcTestServer.limits(HttpServerLimits.DEFAULT.requestArrivalMax(),
        new Totals(1_000, 1_000, 8 << 20, UNREAD_BYTES_MAX)), CallMetrics.NONE, large);
  }

  private static void expectServed(GrpcTestServer server) throws IOException {
    try (var other = new Wire(server.address())) {
      other.send("GET /small HTTP/1.1\r\nHost: h\r\nConnection: close\r\n\r\n");
      assertTrue(other.readAll().startsWith("HTTP/1.1 200 "));
    }
  }

  @Test
  void requests_that_were_sent_ahead_wait_until_answers_are_read() throws Exception {
    int count = 8;
    try (var server = start(); var wire = new Wire(server.address())) {
      wire.send(ASK.repeat(count)).readUntil("\r\n\r\n");
      expectServed(server);
      assertTrue(asked.get() <= 2 + KERNEL_BYTES_MAX / ANSWER_BYTES, "answered without being read: " + asked.get());
      wire.skip(ANSWER_BYTES);
      for (int i = 1; i < count; i++) {
        wire.readUntil("\r\n\r\n");
        wire.skip(ANSWER_BYTES);
      }
      assertEquals(count + 1, asked.get());
    }
  }

  @Test
  void who_has_read_nothing_for_longest_makes_room_and_who_reads_gets_all() throws Exception {
    int count = 8;
    var greedy = new ArrayList<Wire>();
    try (var server = start(); var honest = new Wire(server.address())) {
      honest.send(ASK.replace("large", "modest").repeat(count));
      for (int i = 0; i < count; i++) {
        greedy.add(new Wire(server.address()));
        greedy.getLast().send(ASK).readUntil("\r\n\r\n");
        honest.readUntil("\r\n\r\n");
        honest.skip(MODEST_BYTES);
        expectServed(server);
      }
      expectHungUp(greedy);
    }
  }

  @Test
  void streams_of_http2_that_nobody_reads_make_room_too() throws Exception {
    var greedy = new ArrayList<Wire>();
    try (var server = start()) {
      for (int i = 0; i < 10; i++) {
        greedy.add(new Wire(server.address()));
        greedy.getLast().send(Wire.PREFACE + Wire.frame(Wire.SETTINGS, 0, 0, "") + Wire.frame(1, 5, 1, Wire.headers(
            ":method", "GET", ":path", "/large", ":scheme", "http", ":authority", "h"))).readFrame(1);
        expectServed(server);
      }
      expectHungUp(greedy);
    }
  }

  /** The first of them, and not the last. */
  private static void expectHungUp(List<Wire> greedy) throws IOException {
    var end = assertThrows(IOException.class, () -> greedy.getFirst().skip(Long.MAX_VALUE));
    assertTrue(!(end instanceof SocketTimeoutException), "still open");
    greedy.getLast().skip(1);
    for (var wire : greedy) {
      wire.close();
    }
  }
}

package dev.keelson.serving.http;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.serving.grpc.CallMetrics;
import dev.keelson.serving.grpc.Echo;
import dev.keelson.serving.grpc.GrpcTestServer;
import dev.keelson.serving.http.server.HttpServerLimits;
import dev.keelson.serving.http.server.HttpServerLimits.Totals;
import java.io.IOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Strangers who begin much and end nothing, and what others notice of it. */
@Timeout(60)
class CrowdTest {
  private static final int BODY_BYTES = 500_000;
  private static final int SENT_BYTES = 200_000;
  private static final String BEGUN =
      "POST /big HTTP/1.1\r\nHost: h\r\nContent-Length: " + BODY_BYTES + "\r\n\r\n" + "x".repeat(SENT_BYTES);
  private static final String WHOLE = "POST /small HTTP/1.1\r\nHost: h\r\nContent-Length: 5\r\n\r\nhello";
  private static final String HELLO = Wire.PREFACE + Wire.frame(Wire.SETTINGS, 0, 0, "");
  private static final Totals USUAL = HttpServerLimits.DEFAULT.totals();

  private static GrpcTestServer start(Totals crowd, Duration arrivalMax, HttpHandler handler) throws IOException {
    return new GrpcTestServer(GrpcTestServer.limits(arrivalMax, crowd), CallMetrics.NONE, handler, Echo.unary());
  }

  private static String post(int stream, String type) {
    return Wire.frame(1, 4, stream, Wire.headers(":method", "POST", ":path", "/test.Echo/Unary", ":scheme", "http",
        ":authority", "h", "content-type", type));
  }

  @Test
  void unfinished_bodies_fill_one_budget_and_small_requests_are_served_meanwhile() throws Exception {
    var crowd = new Totals(100, 100, 2 << 20, 1 << 20);
    var wires = new ArrayList<Wire>();
    try (var server = start(crowd, Duration.ofSeconds(50), GrpcTestServer.HELLO)) {
      for (int i = 0; i < 20; i++) {
        wires.add(new Wire(server.address()));
        begin(wires.getLast());
      }
      assertTrue(isRefused(wires.getLast()));
      try (var other = new Wire(server.address())) {
        assertTrue(other.send(WHOLE).readUntil("POST /small").startsWith("HTTP/1.1 200 "));
      }
      for (var wire : wires) {
        wire.close();
      }
      while (!isServed(server)) {
        // until the server has noticed that they are gone
      }
    }
  }

  private static void begin(Wire wire) {
    try {
      wire.send(BEGUN);
    } catch (IOException _) {
      // refused before all of it was sent
    }
  }

  /** Or hung up on: who still sends may not get to read the answer. */
  private static boolean isRefused(Wire wire) {
    try {
      return wire.readUntil("\r\n").startsWith("HTTP/1.1 429 ");
    } catch (SocketTimeoutException _) {
      return false;
    } catch (IOException _) {
      return true;
    }
  }

  private static boolean isServed(GrpcTestServer server) throws IOException {
    try (var wire = new Wire(server.address())) {
      begin(wire);
      wire.send("x".repeat(BODY_BYTES - SENT_BYTES));
      return wire.readUntil("\r\n").startsWith("HTTP/1.1 200 ");
    } catch (SocketException _) {
      return false;
    }
  }

  @Test
  void who_may_not_need_not_send_the_body() throws Exception {
    var strict = new HttpHandler() {
      @Override
      public void handle(HttpCall call) {
        call.respond(200, "text/plain", Integer.toString(call.body().length).getBytes(StandardCharsets.US_ASCII));
      }

      @Override
      public void checkAccess(HttpCall call, Runnable admitted) {
        if (call.header("x").isPresent()) {
          admitted.run();
        } else {
          call.respond(401, "text/plain", new byte[0]);
        }
      }
    };
    try (var server = start(USUAL, Duration.ofSeconds(50), strict)) {
      var head = "POST / HTTP/1.1\r\nHost: h\r\nExpect: 100-continue\r\nContent-Length: " + BODY_BYTES + "\r\n";
      try (var stranger = new Wire(server.address()); var friend = new Wire(server.address())) {
        assertTrue(stranger.send(head + "\r\n").readAll().startsWith("HTTP/1.1 401 "));
        friend.send(head + "x: y\r\n\r\n").readUntil("HTTP/1.1 100 Continue\r\n\r\n");
        friend.send("x".repeat(BODY_BYTES)).readUntil("\r\n\r\n" + BODY_BYTES);
      }
      try (var stranger = new Wire(server.address())) {
        stranger.send(HELLO + post(1, "text/plain"));
        for (int i = 0; i < 5; i++) {
          stranger.send(Wire.frame(0, 0, 1, "x".repeat(16_000)));
        }
        assertTrue(stranger.readFrame(1).payload().contains("401"));
      }
    }
  }

  @Test
  void who_waits_for_a_word_before_a_long_body_in_chunks_hears_it_once() throws Exception {
    try (var server = start(USUAL, Duration.ofSeconds(50), GrpcTestServer.HELLO);
        var wire = new Wire(server.address())) {
      wire.send("POST /chunks HTTP/1.1\r\nHost: h\r\nExpect: 100-continue\r\nTransfer-Encoding: chunked\r\n\r\n")
          .readUntil("HTTP/1.1 100 Continue\r\n\r\n");
      wire.send(("4e20\r\n" + "x".repeat(20_000) + "\r\n").repeat(5) + "0\r\n\r\n");
      assertTrue(wire.readUntil("POST /chunks").startsWith("HTTP/1.1 200 "));
    }
  }

  @Test
  void a_body_or_a_message_that_does_not_come_ends_its_stream() throws Exception {
    try (var server = start(USUAL, Duration.ofMillis(300), GrpcTestServer.HELLO);
        var wire = new Wire(server.address())) {
      wire.send(HELLO + post(1, "text/plain") + post(3, "application/grpc"));
      var ends = List.of(wire.readFrame(1), wire.readFrame(1));
      assertTrue(ends.getFirst().payload().contains("408"), ends.toString());
      assertTrue(ends.getLast().payload().contains("did not arrive in time"), ends.toString());
    }
  }

  @Test
  void calls_without_a_request_are_counted_and_others_are_served_meanwhile() throws Exception {
    try (var server = start(new Totals(100, 100, 1 << 20, 1 << 20), Duration.ofSeconds(50), GrpcTestServer.HELLO);
        var wire = new Wire(server.address()); var other = new Wire(server.address())) {
      var calls = new StringBuilder(HELLO);
      for (int stream = 1; stream < 2_000; stream += 2) {
        calls.append(post(stream, "application/grpc"));
      }
      wire.send(calls.toString());
      assertTrue(wire.readFrame(1).payload().contains("too many calls without a request"));
      assertTrue(other.send(WHOLE).readUntil("POST /small").startsWith("HTTP/1.1 200 "));
    }
  }

  @Test
  void large_heads_count_as_what_they_are() throws Exception {
    int heads = 80;
    var crowd = new Totals(100, 100, 800_000, 1 << 20);
    HttpHandler silent = call -> {
      if (call.path().equals("/small")) {
        GrpcTestServer.HELLO.handle(call);
      }
    };
    for (var type : List.of("text/plain", "application/grpc")) {
      try (var server = start(crowd, Duration.ofSeconds(50), silent); var wire = new Wire(server.address());
          var other = new Wire(server.address())) {
        wire.send(HELLO);
        for (int i = 0; i < heads; i++) {
          wire.send(Wire.frame(1, type.equals("text/plain") ? 5 : 4, 1 + 2 * i, Wire.headers(
              ":method", "POST", ":path", "/test.Echo/Unary", ":scheme", "http", ":authority", "h",
              "content-type", type, "a", "x".repeat(12_000))));
        }
        var refused = wire.readFrame(1).payload();
        assertTrue(refused.contains("429") || refused.contains("too many calls without a request"), refused);
        assertTrue(other.send(WHOLE).readUntil("POST /small").startsWith("HTTP/1.1 200 "));
      }
    }
  }

  @Test
  void silent_connections_make_room_for_those_who_ask() throws Exception {
    var silent = new ArrayList<Wire>();
    try (var server = start(new Totals(3, 100, 1 << 20, 1 << 20), Duration.ofSeconds(50), GrpcTestServer.HELLO);
        var busy = new Wire(server.address())) {
      busy.send(WHOLE).readUntil("POST /small");
      for (int i = 0; i < 5; i++) {
        silent.add(new Wire(server.address()));
      }
      var end = assertThrows(IOException.class, () -> silent.getFirst().readUntil("x"));
      assertFalse(end instanceof SocketTimeoutException, "the first of them is hung up on");
      busy.send(WHOLE).readUntil("POST /small");
      try (var newcomer = new Wire(server.address())) {
        newcomer.send(WHOLE).readUntil("POST /small");
      }
      for (var wire : silent) {
        wire.close();
      }
    }
  }
}

package dev.keelson.serving.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.serving.grpc.CallMetrics;
import dev.keelson.serving.http.server.HttpServer;
import dev.keelson.serving.http.server.HttpServerLimits;
import dev.keelson.serving.http.server.ListenAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A handler that repeats what it hears, until it hears "bye". */
@Timeout(30)
class WebSocketTest {
  private static final String HANDSHAKE = """
      GET / HTTP/1.1
      Host: x
      Upgrade: websocket
      Connection: Upgrade
      Sec-WebSocket-Version: 13
      Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==

      """.replace("\n", "\r\n");

  private static void answer(HttpCall call) {
    if (call.wantsWebSocket()) {
      repeat(call.openWebSocket(List.of(new Header("X-Own", "yes"))));
    } else {
      call.respond(200, "text/plain", "plain".getBytes(UTF_8));
    }
  }

  private static void repeat(WebSocket socket) {
    socket.next(message -> {
      var text = new String(message, UTF_8);
      socket.responses().write(message, () -> { });
      if (text.equals("bye")) {
        socket.responses().end();
      } else {
        socket.responses().write("!\n".getBytes(UTF_8), () -> { });
        repeat(socket);
      }
    });
  }

  @Test
  void messages_go_both_ways_in_order_until_the_server_ends() throws Exception {
    try (var server = open(HttpServerLimits.DEFAULT); var http = HttpClient.newHttpClient()) {
      var received = new Receiver();
      var client = http.newWebSocketBuilder().buildAsync(uri(server), received).get();
      client.sendText("one", true).get();
      client.sendPing(ByteBuffer.wrap(new byte[] {1})).get();
      assertEquals(Set.of("one!", "pong"), Set.copyOf(received.next(2))); // the server may answer a ping first
      client.sendText("t", false).get();
      client.sendPing(ByteBuffer.wrap(new byte[] {1})).get();
      assertEquals(List.of("pong"), received.next(1));
      client.sendText("wo", true).get();
      client.sendText("bye", true).get();
      assertEquals(List.of("two!", "bye", "closed 1000"), received.next(3));
    }
  }

  @Test
  void a_message_that_is_too_long_ends_it() throws Exception {
    try (var server = open(HttpServerLimits.DEFAULT.withBodyBytesMax(10)); var http = HttpClient.newHttpClient()) {
      var received = new Receiver();
      var client = http.newWebSocketBuilder().buildAsync(uri(server), received).get();
      client.sendText("123456", false).get();
      client.sendText("78901", true).get();
      assertEquals(List.of("closed 1009"), received.next(1));
    }
  }

  @Test
  void a_frame_that_is_too_long_ends_it_with_the_same_word() throws Exception {
    try (var server = open(HttpServerLimits.DEFAULT.withBodyBytesMax(10)); var http = HttpClient.newHttpClient()) {
      var received = new Receiver();
      var client = http.newWebSocketBuilder().buildAsync(uri(server), received).get();
      client.sendText("12345678901", true).get();
      assertEquals(List.of("closed 1009"), received.next(1));
    }
  }

  @Test
  void who_does_not_finish_a_message_is_hung_up_on() throws Exception {
    var usual = HttpServerLimits.DEFAULT;
    var hasty = new HttpServerLimits(1, usual.messageBytesMax(), usual.bodyBytesMax(), 100, 1 << 20,
        usual.pingIntervalMin(), usual.keepAliveInterval(), usual.keepAliveTimeout(), Duration.ofSeconds(1),
        usual.totals());
    try (var server = open(hasty); var wire = new Wire(server.addresses().getFirst())) {
      // The example of RFC 6455, section 1.3, and a frame of which the half comes, together with the handshake.
      var head = wire.send(HANDSHAKE + "\u0081\u0085\0\0\0\0hel").readAll();
      assertEquals("""
          HTTP/1.1 101 Switching Protocols
          Upgrade: websocket
          Connection: Upgrade
          Sec-WebSocket-Accept: s3pPLMBiTxaQ9kYGzzhZRbK+xOo=
          X-Own: yes

          """.replace("\n", "\r\n"), head);
    }
  }

  @Test
  void who_has_said_nothing_yet_makes_room_for_others() throws Exception {
    var usual = HttpServerLimits.DEFAULT;
    var small = new HttpServerLimits(1, usual.messageBytesMax(), usual.bodyBytesMax(), 100, 1 << 20,
        usual.pingIntervalMin(), usual.keepAliveInterval(), usual.keepAliveTimeout(), usual.requestArrivalMax(),
        new HttpServerLimits.Totals(2, 100, 1 << 20, 1 << 20));
    try (var server = open(small); var first = new Wire(server.addresses().getFirst());
        var second = new Wire(server.addresses().getFirst())) {
      first.send(HANDSHAKE).readUntil("\r\n\r\n");
      second.send(HANDSHAKE).readUntil("\r\n\r\n");
      try (var third = new Wire(server.addresses().getFirst())) {
        third.send("GET / HTTP/1.1\r\nHost: x\r\n\r\n").readUntil("plain");
      }
    }
  }

  @Test
  void who_asks_for_another_version_stays_with_http() throws Exception {
    try (var server = open(HttpServerLimits.DEFAULT); var wire = new Wire(server.addresses().getFirst())) {
      var answer = wire.send(HANDSHAKE.replace("Version: 13", "Version: 8")).readUntil("plain");
      assertTrue(answer.startsWith("HTTP/1.1 200 "), answer);
    }
  }

  private static HttpServer open(HttpServerLimits limits) throws IOException {
    return HttpServer.open(ListenAddress.plain(List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))),
        List.of(), WebSocketTest::answer, limits, CallMetrics.NONE, Runnable::run);
  }

  private static URI uri(HttpServer server) {
    return URI.create("ws://127.0.0.1:" + server.addresses().getFirst().getPort() + "/");
  }

  /** What a client hears, whole messages only. */
  private static final class Receiver implements java.net.http.WebSocket.Listener {
    private final BlockingQueue<String> received = new LinkedBlockingQueue<>();
    private String begun = "";

    List<String> next(int count) throws InterruptedException {
      var all = new ArrayList<String>();
      while (all.size() < count) {
        all.add(String.valueOf(received.poll(20, TimeUnit.SECONDS)));
      }
      return all;
    }

    @Override
    public @Nullable CompletionStage<?> onText(java.net.http.WebSocket socket, CharSequence text, boolean last) {
      begun += text;
      if (last) {
        received.add(begun);
        begun = "";
      }
      socket.request(1);
      return null;
    }

    @Override
    public @Nullable CompletionStage<?> onPong(java.net.http.WebSocket socket, ByteBuffer message) {
      received.add("pong");
      socket.request(1);
      return null;
    }

    @Override
    public @Nullable CompletionStage<?> onClose(java.net.http.WebSocket socket, int status, String reason) {
      received.add("closed " + status);
      return null;
    }

    @Override
    public void onError(java.net.http.WebSocket socket, Throwable error) {
      received.add(error.toString());
    }
  }
}

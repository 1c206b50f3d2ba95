package dev.keelson.orchestrator.call;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.serving.grpc.CallMetrics;
import dev.keelson.serving.http.HttpCall;
import dev.keelson.serving.http.server.HttpServer;
import dev.keelson.serving.http.server.HttpServerLimits;
import dev.keelson.serving.http.server.ListenAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A WebSocket as the JDK's client sees it. */
@Timeout(30)
class WebSocketResponseTest {
  private final CompletableFuture<WebSocketResponse> opened = new CompletableFuture<>();
  private final BlockingQueue<String> received = new LinkedBlockingQueue<>();
  private final HttpServer server;
  private final WebSocket client;

  WebSocketResponseTest() throws IOException {
    var here = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    server = HttpServer.open(ListenAddress.plain(List.of(here)), List.of(), this::serve, HttpServerLimits.DEFAULT,
        CallMetrics.NONE, Runnable::run);
    client = HttpClient.newHttpClient().newWebSocketBuilder()
        .buildAsync(URI.create("ws://127.0.0.1:" + server.addresses().getFirst().getPort() + "/"), new Receiver())
        .join();
  }

  private void serve(HttpCall call) {
    opened.complete(WebSocketResponse.open(call, List.of(), () -> received.add("the client has left")));
  }

  @AfterEach
  void close() {
    client.abort();
    server.close();
  }

  @Test
  void each_text_is_a_message_whatever_its_length() throws Exception {
    var texts = List.of("short", "x".repeat(126), "y".repeat(70_000));
    opened.get().write(texts.stream().map(text -> text.getBytes(StandardCharsets.UTF_8)).toList());
    for (var text : texts) {
      assertEquals(text, next());
    }
  }

  @Test
  void pings_are_answered_and_a_farewell_is_heard() throws Exception {
    client.sendText("nobody listens to this", true).get();
    client.sendPing(ByteBuffer.wrap("hi".getBytes(StandardCharsets.US_ASCII))).get();
    assertEquals("pong hi", next());
    client.sendClose(WebSocket.NORMAL_CLOSURE, "").get();
    bothSidesSeeTheEnd();
  }

  @Test
  void the_server_says_farewell() throws Exception {
    opened.get().close();
    bothSidesSeeTheEnd();
  }

  /** Each in its own time. */
  private void bothSidesSeeTheEnd() throws InterruptedException {
    assertEquals(Set.of("the client has left", "closed"), new HashSet<>(List.of(next(), next())));
  }

  private String next() throws InterruptedException {
    return String.valueOf(received.poll(20, TimeUnit.SECONDS));
  }

  private final class Receiver implements WebSocket.Listener {
    private final StringBuilder text = new StringBuilder();

    @Override
    public CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean last) {
      text.append(part);
      if (last) {
        received.add(text.toString());
        text.setLength(0);
      }
      return goOn(socket);
    }

    @Override
    public CompletionStage<?> onPong(WebSocket socket, ByteBuffer message) {
      received.add("pong " + StandardCharsets.US_ASCII.decode(message));
      return goOn(socket);
    }

    @Override
    public CompletionStage<?> onClose(WebSocket socket, int code, String reason) {
      received.add("closed");
      return CompletableFuture.completedStage("heard");
    }

    private static CompletionStage<?> goOn(WebSocket socket) {
      socket.request(1);
      return CompletableFuture.completedStage("heard");
    }
  }
}

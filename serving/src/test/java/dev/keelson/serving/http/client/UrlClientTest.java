package dev.keelson.serving.http.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

final class UrlClientTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final UrlClient client = new UrlClient(PATIENCE, PATIENCE);

  @Test
  void follows_a_redirect_and_closes_both_connections() throws Exception {
    try (var server = listen()) {
      var requests = serve(server, "307 Moved\r\nLocation: /b?c", "200 OK");
      try (var body = client.get(url("http", server))) {
        assertEquals("hi", new String(body.readAllBytes(), UTF_8));
      }
      assertEquals(List.of("GET /a HTTP/1.1", "GET /b?c HTTP/1.1"), requests.get());
    }
  }

  @Test
  void does_not_follow_a_redirect_to_another_scheme() throws Exception {
    try (var server = listen()) {
      var requests = serve(server, "302 Found\r\nLocation: " + url("https", server));
      var url = url("http", server);
      assertEquals("HTTP status 302", assertThrows(IOException.class, () -> client.get(url)).getMessage());
      assertEquals(List.of("GET /a HTTP/1.1"), requests.get());
    }
  }

  @Test
  void asks_a_proxy_for_a_tunnel_to_an_https_server() throws Exception {
    try (var server = listen(); var proxy = listen()) {
      var requests = serve(proxy, "403 Forbidden");
      var proxied = new UrlClient(
          Optional.empty(), new Proxy(Proxy.Type.HTTP, proxy.getLocalSocketAddress()), PATIENCE, PATIENCE);
      var url = url("https", server);
      assertEquals("the proxy refused a tunnel to " + url.getAuthority() + " with HTTP status 403",
          assertThrows(IOException.class, () -> proxied.get(url)).getMessage());
      assertEquals(List.of("CONNECT " + url.getAuthority() + " HTTP/1.1"), requests.get());
    }
  }

  @Test
  void a_silent_server_times_out() throws IOException {
    try (var server = listen()) {
      var impatient = new UrlClient(PATIENCE, Duration.ofMillis(20));
      var url = url("http", server);
      assertThrows(SocketTimeoutException.class, () -> impatient.get(url));
    }
  }

  private static ServerSocket listen() throws IOException {
    return new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
  }

  private static URI url(String scheme, ServerSocket server) {
    return URI.create(
        scheme + "://" + Sockets.authority(server.getInetAddress().getHostAddress(), server.getLocalPort()) + "/a");
  }

  /** Completes with the request lines when the client has closed every connection. */
  private static Future<List<String>> serve(ServerSocket server, String... heads) {
    var task = new FutureTask<List<String>>(() -> {
      var requests = new ArrayList<String>();
      for (var head : heads) {
        try (var socket = server.accept()) {
          socket.setSoTimeout((int) PATIENCE.toMillis());
          requests.add(ResponseReader.line(socket.getInputStream()));
          socket.getOutputStream().write(("HTTP/1.1 " + head + "\r\nContent-Length: 2\r\n\r\nhi").getBytes(UTF_8));
          var _ = socket.getInputStream().readAllBytes();
        }
      }
      return requests;
    });
    Thread.ofVirtual().start(task);
    return task;
  }
}

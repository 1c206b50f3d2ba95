package dev.keelson.agent.pod.probe.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.HTTPGetAction;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HttpGetTest {
  private static final char[] PASSWORD = "password".toCharArray();

  /** For each step on its own: the clock stands still. */
  private static final Duration LONG = Duration.ofMinutes(1);

  private static HttpGet get(int port, String fields) throws Exception {
    return HttpGet.of(HTTPGetAction.of(TestServers.json("{'port': " + port + fields + "}")), Container.empty(),
        TestServers.HOST, "asker/1");
  }

  private static HttpReply send(HttpGet request, Duration time) throws IOException {
    return request.send(Deadline.in(time, () -> Instant.EPOCH));
  }

  private static String failure(HttpGet request, Duration time) {
    return String.valueOf(assertThrows(IOException.class, () -> send(request, time)).getMessage());
  }

  private static HttpReply serve(HttpHandler handler, String fields) throws Exception {
    var server = TestServers.serving(handler);
    try {
      return send(get(server.getAddress().getPort(), fields), LONG);
    } finally {
      server.stop(0);
    }
  }

  @Test
  void a_server_sees_who_asks_and_what_the_pod_wants_it_to_see() throws Exception {
    var reply = serve(exchange -> TestServers.answer(exchange, 202, seen(exchange)), ", 'path': '/a b?c=d',"
        + " 'httpHeaders': [{'name': 'Host', 'value': 'shop.example'}, {'name': 'X-Probe', 'value': '1'},"
        + " {'name': 'accept', 'value': ''}]");
    assertEquals("/a%20b?c=d shop.example asker/1 1 null close", reply.body());
    assertEquals(202, reply.status());
  }

  private static String seen(HttpExchange exchange) {
    var headers = exchange.getRequestHeaders();
    return exchange.getRequestURI() + " " + headers.getFirst("Host") + " " + headers.getFirst("User-Agent") + " "
        + headers.getFirst("X-Probe") + " " + headers.getFirst("Accept") + " " + headers.getFirst("Connection");
  }

  @Test
  void redirects_are_followed_on_the_same_host() throws Exception {
    assertEquals(200, serve(exchange -> {
      boolean first = exchange.getRequestURI().getPath().equals("/");
      exchange.getResponseHeaders().add("Location", "/there?now");
      TestServers.answer(exchange, first ? 302 : 200, "");
    }, "").status());
  }

  @Test
  void redirects_to_another_host_are_not() throws Exception {
    var reply = serve(exchange -> {
      exchange.getResponseHeaders().add("Location", "http://elsewhere.example/");
      TestServers.answer(exchange, 301, "moved");
    }, "");
    assertEquals(new HttpReply(301, "http://elsewhere.example/", "moved"), reply);
  }

  @Test
  void redirects_end_somewhere() throws Exception {
    var failure = assertThrows(IOException.class, () -> serve(exchange -> {
      exchange.getResponseHeaders().add("Location", "/again");
      TestServers.answer(exchange, 307, "");
    }, ""));
    assertEquals("Get \"/again\": stopped after 10 redirects", failure.getMessage());
  }

  @Test
  void a_closed_port_is_told_as_go_does() throws Exception {
    try (var deaf = TestServers.deaf()) {
      int port = deaf.getLocalPort();
      assertEquals("Get \"http://127.0.0.1:%d/x\": dial tcp 127.0.0.1:%d: connect: connection refused"
          .formatted(port, port), failure(get(port, ", 'path': 'x'"), LONG));
    }
  }

  @Test
  void a_server_that_hangs_is_left_in_time() throws Exception {
    try (var silent = new ServerSocket(0, 1, TestServers.any().getAddress())) {
      assertEquals("Get \"http://127.0.0.1:" + silent.getLocalPort()
          + "/\": context deadline exceeded (Client.Timeout exceeded while awaiting headers)",
          failure(get(silent.getLocalPort(), ""), Duration.ofMillis(200)));
    }
  }

  /** What is said of a server that answers with this, whatever it is asked. */
  private static String raw(String answer, String fields) throws Exception {
    try (var server = new ServerSocket(0, 1, TestServers.any().getAddress())) {
      var serving = Thread.ofVirtual().start(() -> serve(server, answer));
      var reported = failure(get(server.getLocalPort(), fields), LONG);
      serving.join();
      return reported.substring(reported.indexOf("\": ") + 3);
    }
  }

  private static void serve(ServerSocket server, String answer) {
    try (var socket = server.accept()) {
      socket.getInputStream().read();
      socket.getOutputStream().write(answer.getBytes(StandardCharsets.UTF_8));
      socket.shutdownOutput();
      socket.getInputStream().transferTo(OutputStream.nullOutputStream());
    } catch (IOException hungUp) {
      // Who has read enough may leave without reading the rest.
    }
  }

  @Test
  void what_is_no_http_is_reported() throws Exception {
    assertEquals("EOF", raw("", ""));
    assertEquals("net/http: HTTP/1.x transport connection broken: malformed HTTP response \"hello\"",
        raw("hello\r\n\r\n", ""));
  }

  @Test
  void headers_that_would_forge_a_request_are_refused() throws Exception {
    var server = TestServers.serving(exchange -> TestServers.answer(exchange, 200, ""));
    try {
      var request = get(server.getAddress().getPort(), ", 'httpHeaders': [{'name': 'X', 'value': 'a\\r\\nY: b'}]");
      assertTrue(failure(request, LONG).endsWith("net/http: invalid header field value for \"X\""));
      var badName = get(server.getAddress().getPort(), ", 'httpHeaders': [{'name': 'X: a', 'value': 'b'}]");
      assertTrue(failure(badName, LONG).endsWith("net/http: invalid header field name \"X: a\""));
    } finally {
      server.stop(0);
    }
  }

  @Test
  void any_certificate_will_do(@TempDir Path directory) throws Exception {
    var server = HttpsServer.create(TestServers.any(), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(keys(directory.resolve("keys.p12"))));
    server.createContext("/", exchange -> TestServers.answer(exchange, 204, ""));
    server.start();
    try {
      assertEquals(204, send(get(server.getAddress().getPort(), ", 'scheme': 'HTTPS'"), LONG).status());
    } finally {
      server.stop(0);
    }
  }

  private static SSLContext keys(Path file) throws Exception {
    var made = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "keytool").toString(), "-genkeypair",
        "-alias", "key", "-keyalg", "EC", "-groupname", "secp256r1", "-dname", "CN=nobody", "-storetype", "PKCS12",
        "-keystore", file.toString(), "-storepass", new String(PASSWORD)).inheritIO().start();
    assertEquals(0, made.waitFor());
    var store = KeyStore.getInstance("PKCS12");
    try (var in = Files.newInputStream(file)) {
      store.load(in, PASSWORD);
    }
    var own = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    own.init(store, PASSWORD);
    var context = SSLContext.getInstance("TLS");
    context.init(own.getKeyManagers(), null, null);
    return context;
  }

  @Test
  void a_server_without_tls_is_reported() throws Exception {
    assertEquals("http: server gave HTTP response to HTTPS client",
        raw("HTTP/1.1 400 Bad Request\r\n\r\n", ", 'scheme': 'HTTPS'"));
  }
}

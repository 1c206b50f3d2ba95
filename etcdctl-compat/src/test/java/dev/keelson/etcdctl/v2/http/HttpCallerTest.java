package dev.keelson.etcdctl.v2.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.keelson.base.time.SystemTime;
import dev.keelson.etcdctl.time.Deadline;
import dev.keelson.etcdctl.tls.TlsFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HttpCallerTest {
  @Test
  void a_server_that_does_not_shake_hands_is_given_up() throws Exception {
    var timeout = new RequestTimeouts(Duration.ofMillis(200), Deadline.never(SystemTime.CLOCK));
    try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      var url = "https://127.0.0.1:" + silent.getLocalPort();
      var endpoint = Endpoint.parse(url);
      var caller = new HttpCaller(TlsFiles.NONE);
      assertTimeoutPreemptively(Duration.ofSeconds(30), () -> {
        var late = assertThrows(HttpException.class,
            () -> caller.call(endpoint, HttpRequest.get("/version"), timeout));
        assertEquals("client: endpoint " + url + " exceeded header timeout", late.text());
      });
    }
  }

  @Test
  void the_time_of_a_handshake_does_not_count_against_the_header_timeout(@TempDir Path home) throws Exception {
    var nanos = new AtomicLong();
    var timeout = new RequestTimeouts(Duration.ofMinutes(1), Deadline.never(nanos::get));
    try (var server = secureServer(home)) {
      var served = CompletableFuture.runAsync(() -> {
        try (var socket = server.accept()) {
          nanos.addAndGet(Duration.ofMinutes(2).toNanos());
          var _ = socket.getInputStream().read(new byte[1_000]);
          SystemTime.CLOCK.pause(Duration.ofMillis(50)); // the server's work
          socket.getOutputStream().write("HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n".getBytes(US_ASCII));
        } catch (IOException | InterruptedException failed) {
          throw new IllegalStateException(failed);
        }
      });
      var endpoint = Endpoint.parse("https://127.0.0.1:" + server.getLocalPort());
      var caller = new HttpCaller(new TlsFiles("", "", "", true));

      assertEquals(200, caller.call(endpoint, HttpRequest.get("/version"), timeout).status());
      served.get();
    }
  }

  private static ServerSocket secureServer(Path home) throws Exception {
    var file = home.resolve("keys");
    var password = "password";
    assertEquals(0, new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
        "-genkeypair", "-keyalg", "EC", "-dname", "CN=test", "-keystore", file.toString(), "-storepass", password)
        .start().waitFor());
    var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(KeyStore.getInstance(file.toFile(), password.toCharArray()), password.toCharArray());
    var context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), null, null);
    return context.getServerSocketFactory().createServerSocket(0, 1, InetAddress.getLoopbackAddress());
  }
}

package dev.keelson.serving.http.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.serving.grpc.CallMetrics;
import dev.keelson.serving.http.HttpCall;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The server as a file. */
@Timeout(30)
class SocketFileTest {
  @TempDir private Path directory;

  @Test
  void clients_connect_by_the_file_until_the_server_ends() throws Exception {
    var file = directory.resolve("localhost:2379");
    try (var listener = open(file)) {
      assertEquals("GET /a http true", ask(file));
      assertEquals(List.of(), listener.addresses());
    }
    assertFalse(Files.exists(file));
  }

  @Test
  void the_file_of_a_killed_server_is_replaced() throws Exception {
    var file = directory.resolve("socket");
    listen(file).close(); // which leaves it
    assertTrue(Files.exists(file));
    try (var _ = open(file)) {
      assertEquals("GET /a http true", ask(file));
    }
  }

  @Test
  void the_socket_of_another_server_is_left_alone() throws Exception {
    var file = directory.resolve("socket");
    try (var _ = listen(file)) {
      assertEquals("address already in use", refusal(file));
      assertTrue(Files.exists(file));
    }
  }

  @Test
  void so_is_that_of_one_too_busy_to_take_connections() throws Exception {
    var file = directory.resolve("socket");
    var address = UnixDomainSocketAddress.of(file);
    try (var server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      server.bind(address, 1);
      try (var _ = SocketChannel.open(address); var _ = SocketChannel.open(address)) { // Linux lets one more wait
        assertEquals("address already in use", refusal(file));
        assertTrue(Files.exists(file));
      }
    }
  }

  @Test
  void a_file_that_is_no_socket_is_left_alone() throws Exception {
    var file = Files.writeString(directory.resolve("data"), "precious");
    assertEquals("address already in use", refusal(file));
    assertEquals("precious", Files.readString(file));
  }

  @Test
  void a_path_that_cannot_be_is_refused_with_the_reason() {
    assertEquals("no such file or directory", refusal(directory.resolve("missing/socket")));
    var tooLong = directory.resolve("x".repeat(108));
    assertEquals("socket path is too long: " + tooLong.toString().length() + " bytes, the limit is 107",
        refusal(tooLong));
  }

  private static String refusal(Path file) {
    var refused = String.valueOf(assertThrows(IOException.class, () -> open(file).close()).getMessage());
    var begins = "listen unix " + file + ": bind: ";
    assertTrue(refused.startsWith(begins), refused);
    return refused.substring(begins.length());
  }

  private static HttpServer open(Path file) throws IOException {
    var listener = ListenAddress.plain(UnixDomainSocketAddress.of(file));
    return HttpServer.open(List.of(listener), List.of(), SocketFileTest::answer, HttpServerLimits.DEFAULT,
        CallMetrics.NONE, Runnable::run);
  }

  private static void answer(HttpCall call) {
    var text = call.method() + " " + call.path() + " " + call.scheme() + " "
        + call.remoteAddress().getAddress().isLoopbackAddress();
    call.respond(200, "text/plain", text.getBytes(StandardCharsets.UTF_8));
  }

  private static ServerSocketChannel listen(Path file) throws IOException {
    return ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(file));
  }

  private static String ask(Path file) throws IOException {
    try (var channel = SocketChannel.open(UnixDomainSocketAddress.of(file))) {
      var request = "GET /a HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n";
      channel.write(ByteBuffer.wrap(request.getBytes(StandardCharsets.US_ASCII)));
      var answer = new String(Channels.newInputStream(channel).readAllBytes(), StandardCharsets.US_ASCII);
      return answer.substring(answer.indexOf("\r\n\r\n") + 4);
    }
  }
}

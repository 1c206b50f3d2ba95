package dev.keelson.serving.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.serving.grpc.CallMetrics;
import dev.keelson.serving.grpc.GrpcTestServer;
import dev.keelson.serving.http.server.HttpServerLimits;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Connections that speak HTTP no more. */
@Timeout(30)
class TunnelTest {
  private final BlockingQueue<Tunnel> tunnels = new LinkedBlockingQueue<>();

  @Test
  void who_left_before_the_answer_has_nothing_more_to_say() throws Exception {
    HttpHandler slow = call -> call.onDisconnect(() -> tunnels.add(call.upgrade(List.of())));
    try (var server = start(slow)) {
      try (var wire = new Wire(server.address())) {
        wire.send("GET / HTTP/1.1\r\nHost: h\r\n\r\n");
      }
      try (var tunnel = tunnels.take()) {
        assertEquals(-1, tunnel.input().read());
      }
    }
  }

  @Test
  void a_client_that_still_sends_receives_everything_that_was_written_before_the_close() throws Exception {
    var output = new byte[64 << 10];
    try (var server = start(call -> tunnels.add(call.upgrade(List.of()))); var client = new Socket()) {
      client.setReceiveBufferSize(1 << 10); // so most of the output stays in the server's kernel
      client.connect(server.address());
      client.getOutputStream().write("GET / HTTP/1.1\r\nHost: h\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
      try (var tunnel = tunnels.take()) {
        tunnel.output().write(output);
      }
      long zeros = 0;
      for (int next = client.getInputStream().read(); next >= 0; next = client.getInputStream().read()) {
        zeros += next == 0 ? 1 : 0;
        client.getOutputStream().write(1);
      }
      assertEquals(output.length, zeros);
    }
  }

  private static GrpcTestServer start(HttpHandler handler) throws IOException {
    return new GrpcTestServer(HttpServerLimits.DEFAULT, CallMetrics.NONE, handler);
  }
}

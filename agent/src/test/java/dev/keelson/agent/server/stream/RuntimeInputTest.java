package dev.keelson.agent.server.stream;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class RuntimeInputTest {
  @Test
  void input_after_the_server_has_closed_costs_none_of_its_output() throws IOException {
    var loopback = InetAddress.getLoopbackAddress();
    try (var listener = ServerSocketChannel.open().bind(new InetSocketAddress(loopback, 0));
        var socket = new Socket(loopback, listener.socket().getLocalPort())) {
      long sent = 0;
      try (var server = listener.accept()) {
        server.configureBlocking(false);
        for (int taken = 1; taken > 0; sent += taken) { // until the buffers of both sockets are full
          taken = server.write(ByteBuffer.allocate(64 << 10));
        }
      }
      new RuntimeInput(socket).write("ping".getBytes(UTF_8));
      assertEquals(sent, socket.getInputStream().transferTo(OutputStream.nullOutputStream()));
    }
  }
}

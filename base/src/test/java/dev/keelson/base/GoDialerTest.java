package dev.keelson.base;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class GoDialerTest {
  @Test
  void a_host_is_reached_if_any_of_its_addresses_is() throws IOException {
    var dead = InetAddress.ofLiteral("127.0.0.2");
    var live = InetAddress.ofLiteral("127.0.0.1");
    try (var server = new ServerSocket(0, 5, live)) {
      int port = server.getLocalPort();
      for (var timeout : List.of(Duration.ZERO, Duration.ofMinutes(1))) {
        try (var socket = GoDialer.connect(List.of(dead, dead, live), port, timeout)) {
          assertEquals(live, socket.getInetAddress());
        }
        assertThrows(ConnectException.class, () -> GoDialer.connect(List.of(dead, dead), port, timeout));
      }
    }
  }
}

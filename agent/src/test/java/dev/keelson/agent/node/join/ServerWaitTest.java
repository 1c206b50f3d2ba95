package dev.keelson.agent.node.join;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.keelson.orchestrator.client.join.JoinTicket;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class ServerWaitTest {
  @Test
  void a_new_node_still_waits_for_its_server_after_half_an_hour() throws IOException {
    var minutes = new AtomicLong();
    InstantSource clock = () -> {
      if (minutes.incrementAndGet() > 30) {
        throw new IllegalStateException("still waiting");
      }
      return Instant.EPOCH.plus(Duration.ofMinutes(minutes.get()));
    };
    try (var notListening = new Socket()) {
      notListening.bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0));
      var ticket = JoinTicket.parse("abcdef.0123456789abcdef@https://127.0.0.1:" + notListening.getLocalPort());
      assertEquals("still waiting",
          assertThrows(IllegalStateException.class, () -> ServerWait.discover(ticket, clock)).getMessage());
    }
  }
}

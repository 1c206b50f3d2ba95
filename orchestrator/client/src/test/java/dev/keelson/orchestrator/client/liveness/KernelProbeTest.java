package dev.keelson.orchestrator.client.liveness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.serving.lifecycle.Closer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;

class KernelProbeTest {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  private static final Duration LIMIT = Duration.ofMillis(400);

  @Test
  void a_full_backlog_is_silent_but_the_closed_port_answers() throws IOException {
    try (var clients = new Closer(); var stalled = new ServerSocket(0, 1, LOOPBACK); var closed = new Socket()) {
      closed.bind(new InetSocketAddress(LOOPBACK, 0));
      var address = new InetSocketAddress(LOOPBACK, stalled.getLocalPort());
      var onePort = new KernelProbe(stalled.getLocalPort());
      assertEquals(Reachability.ANSWERS, onePort.probe(address, LIMIT));
      assertThrows(SocketTimeoutException.class, () -> {
        for (int i = 0; i < 100; i++) {
          clients.add(new Socket()).connect(address, 200);
        }
      });
      assertEquals(Reachability.SILENT, onePort.probe(address, LIMIT));
      assertEquals(Reachability.ANSWERS, onePort.probe(new InetSocketAddress(LOOPBACK, closed.getLocalPort()), LIMIT));
      assertEquals(Reachability.ANSWERS, new KernelProbe(closed.getLocalPort()).probe(address, LIMIT));
    }
  }

  @Test
  void a_watch_holds_an_idle_connection_until_it_breaks() throws Exception {
    try (var agent = new ServerSocket(0, 5, LOOPBACK)) {
      var results = new LinkedBlockingQueue<Reachability>();
      var watcher = Thread.startVirtualThread(() -> new KernelProbe(agent.getLocalPort())
          .watch(new InetSocketAddress(LOOPBACK, agent.getLocalPort()), Duration.ofMinutes(1), results::add));
      try (var connection = agent.accept()) {
        assertEquals(Reachability.ANSWERS, results.take());
        connection.setSoTimeout(2_500); // longer than an unanswered keepalive takes
        assertThrows(SocketTimeoutException.class, () -> connection.getInputStream().read());
      }
      watcher.join();
      assertTrue(results.isEmpty());
    }
  }
}

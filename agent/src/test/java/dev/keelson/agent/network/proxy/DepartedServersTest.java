package dev.keelson.agent.network.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.agent.network.proxy.plan.PortPlan;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DepartedServersTest {
  private static final String FLOW = "-D -f ipv4 -p tcp --orig-port-dst 443 --orig-dst 10.96.0.1 --dst-nat ";
  private static final String DEAD = "127.0.0.1";
  private static final String LISTENING = "127.0.0.2";
  private static final String REFUSING = "127.0.0.3";

  private final BlockingQueue<String> forgotten = new LinkedBlockingQueue<>();
  /** With a full backlog, the kernel ignores further connections, like a machine without power. */
  private final ServerSocket dead = new ServerSocket(0, 1, InetAddress.ofLiteral(DEAD));
  private final int port = dead.getLocalPort();
  private final List<AutoCloseable> sockets = List.of(dead, new Socket(dead.getInetAddress(), port),
      new Socket(dead.getInetAddress(), port), new ServerSocket(port, 10, InetAddress.ofLiteral(LISTENING)));

  DepartedServersTest() throws IOException {}

  @AfterEach
  void close() throws Exception {
    for (var socket : sockets) {
      socket.close();
    }
  }

  @Test
  void only_connections_to_a_silent_machine_end_at_once() throws InterruptedException {
    try (var departed = departed(Duration.ofHours(1))) {
      departed.update(servers(LISTENING, REFUSING, DEAD), servers());
      assertEquals(FLOW + DEAD, forgotten.take());
      assertEquals(List.of(), List.copyOf(forgotten));
    }
  }

  @Test
  void connections_to_a_hung_server_end_after_the_grace_period() throws InterruptedException {
    try (var departed = departed(Duration.ofMillis(1))) {
      departed.update(servers(LISTENING, REFUSING), servers(REFUSING));
      assertEquals(FLOW + LISTENING, forgotten.take());
    }
  }

  @Test
  void a_server_that_returns_keeps_its_connections() throws InterruptedException {
    try (var departed = departed(Duration.ofSeconds(2))) {
      var returning = servers(DEAD);
      departed.update(servers(DEAD, LISTENING), servers());
      departed.update(List.of(), returning);
      assertEquals(FLOW + LISTENING, forgotten.take());
    }
  }

  private DepartedServers departed(Duration grace) {
    return new DepartedServers(grace, flow -> forgotten.add(String.join(" ", flow)));
  }

  private List<PortPlan> servers(String... addresses) {
    return new SampleCluster().service("kubernetes", "{clusterIP: '10.96.0.1', ports: [{port: 443}]}")
        .endpoints(port, addresses).plans();
  }
}

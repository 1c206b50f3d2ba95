package dev.keelson.orchestrator.webhook;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.webhook.IdleConnections.Peer;
import dev.keelson.serving.http.client.ClientConnection;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class IdleConnectionsTest {
  private static final Peer PEER = new Peer("127.0.0.1", 443, Optional.empty(), "");

  private final List<Runnable> timers = new ArrayList<>();
  private final List<Integer> closed = new ArrayList<>();
  private final IdleConnections idle = new IdleConnections(timers::add);

  @Test
  void a_connection_is_closed_when_it_has_been_idle_since_its_last_use() {
    idle.keep(PEER, connection(1));
    idle.keep(PEER, idle.take(PEER).orElseThrow());

    timers.get(0).run();
    assertEquals(List.of(), closed);
    timers.get(1).run();
    assertEquals(List.of(1), closed);
    assertEquals(Optional.empty(), idle.take(PEER));
  }

  @Test
  void a_connection_beyond_the_limit_is_closed_at_once() {
    for (int i = 0; i <= IdleConnections.CONNECTIONS_MAX; i++) {
      idle.keep(PEER, connection(i));
    }
    assertEquals(List.of(IdleConnections.CONNECTIONS_MAX), closed);
  }

  private ClientConnection connection(int number) {
    return new ClientConnection(() -> closed.add(number), InputStream.nullInputStream(),
        OutputStream.nullOutputStream());
  }
}

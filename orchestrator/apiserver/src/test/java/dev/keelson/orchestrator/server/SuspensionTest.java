package dev.keelson.orchestrator.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.keelson.orchestrator.status.Refusal;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class SuspensionTest {
  private Instant now = Instant.parse("2026-01-01T00:00:00Z");
  private final Suspension suspension = new Suspension(() -> now);
  private boolean isSuspended = true;
  private int disconnects;

  @BeforeEach
  void refuseARequest() {
    suspension.suspendWhile(() -> isSuspended);
    suspension.disconnectWith(() -> disconnects++);
    assertThrows(Refusal.class, suspension::check);
  }

  @Test
  void clients_are_disconnected_once_in_a_period() {
    suspension.disconnectClients();
    assertThrows(Refusal.class, suspension::check);
    assertEquals(1, disconnects);
    now = now.plusSeconds(6);
    assertThrows(Refusal.class, suspension::check);
    assertEquals(2, disconnects);
  }

  @Test
  void a_watch_that_began_between_two_suspensions_is_ended() {
    isSuspended = false;
    suspension.check();
    isSuspended = true;
    suspension.disconnectClients();
    assertEquals(2, disconnects);
  }
}

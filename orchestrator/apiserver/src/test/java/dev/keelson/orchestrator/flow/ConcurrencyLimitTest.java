package dev.keelson.orchestrator.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ConcurrencyLimitTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final FakeTime time = new FakeTime();
  private final ConcurrencyLimit limit = new ConcurrencyLimit(1, 2, time);
  private final List<Ticket> tickets = Tickets.many(4, () -> limit.enter(TIMEOUT));

  @Test
  void excess_requests_wait_in_order_until_the_queue_is_full() {
    assertStates("admitted waiting waiting queue-full");
    tickets.getLast().close();
    assertStates("admitted waiting waiting queue-full");
    tickets.getFirst().close();
    tickets.getFirst().close();
    assertStates("admitted admitted waiting queue-full");
    tickets.get(1).close();
    assertStates("admitted admitted admitted queue-full");
    assertTrue(time.isIdle());
  }

  @Test
  void a_request_whose_client_has_left_takes_no_turn() {
    tickets.get(1).cancel();
    tickets.get(1).close();
    assertStates("admitted cancelled waiting queue-full");
    tickets.getFirst().close();
    assertStates("admitted cancelled admitted queue-full");
  }

  @Test
  void a_request_waits_until_its_timeout() {
    time.pass(TIMEOUT.toNanos() - 1);
    assertStates("admitted waiting waiting queue-full");
    time.pass(1);
    assertStates("admitted time-out time-out queue-full");
    tickets.getFirst().close();
    assertEquals("admitted", Tickets.state(limit.enter(TIMEOUT)));
  }

  private void assertStates(String expected) {
    assertEquals(expected, String.join(" ", tickets.stream().map(Tickets::state).toList()));
  }
}
